<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.asyndgan</groupId><artifactId>asyndgan</artifactId><version>0.8.0</version><relativePath>../..</relativePath></parent>
  <artifactId>nn</artifactId>
  <name>AsynDGAN nn</name>
  <description>Neural networks on ND4J</description>

  <dependencies>
    <dependency><groupId>org.asyndgan</groupId><artifactId>base</artifactId></dependency>
    <dependency><groupId>org.nd4j</groupId><artifactId>nd4j-native</artifactId></dependency>
    <dependency><groupId>org.nd4j</groupId><artifactId>nd4j-native</artifactId><classifier>${nd4j.natives}</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>org.bytedeco</groupId><artifactId>javacpp</artifactId><classifier>${nd4j.platform}</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>org.bytedeco</groupId><artifactId>openblas</artifactId><classifier>${nd4j.platform}</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>org.bytedeco</groupId><artifactId>dnnl</artifactId></dependency>
    <dependency><groupId>org.bytedeco</groupId><artifactId>dnnl</artifactId><classifier>linux-x86_64</classifier><scope>runtime</scope></dependency>

    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <!-- Convolutions on an NVIDIA GPU of compute capability 3.7 to 8.9; see docs/gpu.md. With these jars,
         ND4J does not run on the CPU. -->
    <profile>
      <id>cuda</id>
      <dependencies>
        <dependency>
          <groupId>org.nd4j</groupId><artifactId>nd4j-cuda-11.6</artifactId><version>${nd4j.version}</version><scope>runtime</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.nd4j</groupId><artifactId>nd4j-cuda-11.6-preset</artifactId><version>${nd4j.version}</version><scope>runtime</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.nd4j</groupId><artifactId>nd4j-cuda-11.6</artifactId><version>${nd4j.version}</version><classifier>${nd4j.platform}-cudnn</classifier><scope>runtime</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.bytedeco</groupId><artifactId>cuda</artifactId><version>${cuda.version}</version><scope>runtime</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.bytedeco</groupId><artifactId>cuda</artifactId><version>${cuda.version}</version><classifier>${nd4j.platform}</classifier><scope>runtime</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- CUDA 11.6 and cuDNN 8.3 for an image with the profile above (1.8 GB), because NVIDIA deletes its old images. -->
    <profile>
      <id>cuda-libraries</id>
      <dependencies>
        <dependency>
          <groupId>org.bytedeco</groupId><artifactId>cuda</artifactId><version>${cuda.version}</version><classifier>${nd4j.platform}-redist</classifier><scope>runtime</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <!-- The twin below casts double to double. -->
              <compilerArgs combine.children="append"><arg>-Xlint:-cast</arg></compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- A double-precision copy of the engine (the twin): the same source with float replaced by double, so that
           central differences test the production code. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>double-twin</id>
            <phase>generate-test-sources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <target>
                <!-- Removes stale copies of renamed files. -->
                <delete dir="${project.build.directory}/generated-test-sources/twin"/>
                <copy todir="${project.build.directory}/generated-test-sources/twin/org/asyndgan/twin" encoding="UTF-8" preservelastmodified="true">
                  <fileset dir="src/main/java/org/asyndgan/nn" includes="**/*.java" excludes="**/package-info.java,**/SafeTensors.java,**/StateDictionary.java"/>
                  <fileset dir="src/test/java/org/asyndgan/nn" includes="network/Example*.java"/>
                  <fileset dir="../base/src/main/java/org/asyndgan" includes="base/FloatTensor.java"/>
                  <filterchain>
                    <tokenfilter>
                      <replaceregex pattern="org\.asyndgan\.nn" replace="org.asyndgan.twin" flags="g"/>
                      <replaceregex pattern="org\.asyndgan\.base(;|\.FloatTensor)" replace="org.asyndgan.twin.base\1"/>
                      <replacestring from="USE_BLOCKED_KERNEL = true" to="USE_BLOCKED_KERNEL = false"/>
                      <replacestring from="cblas_sgemm" to="cblas_dgemm"/>
                      <replaceregex pattern="float" replace="double" flags="g"/>
                      <replaceregex pattern="Float" replace="Double" flags="g"/>
                      <replaceregex pattern="FLOAT" replace="DOUBLE" flags="g"/>
                    </tokenfilter>
                  </filterchain>
                  <firstmatchmapper>
                    <regexpmapper from="^(.*)Float(.*)$$" to="\1Double\2"/>
                    <identitymapper/>
                  </firstmatchmapper>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>double-twin-source</id>
            <phase>generate-test-sources</phase>
            <goals><goal>add-test-source</goal></goals>
            <configuration><sources><source>${project.build.directory}/generated-test-sources/twin</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
