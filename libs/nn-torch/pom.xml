<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.asyndgan</groupId><artifactId>asyndgan</artifactId><version>0.8.0</version><relativePath>../..</relativePath></parent>
  <artifactId>nn-torch</artifactId>
  <name>AsynDGAN nn-torch</name>
  <description>The networks of nn on libtorch; on the class path with profile torch or torch-gpu only</description>

  <properties>
    <!-- libtorch's JavaCPP version, which does not change ND4J's results. -->
    <javacpp.version>1.5.14</javacpp.version>
    <openblas.version>0.3.34-1.5.14</openblas.version>
    <!-- All tests of this optional engine count as long tests. -->
    <skipTests>true</skipTests>
  </properties>

  <dependencies>
    <dependency><groupId>org.asyndgan</groupId><artifactId>nn</artifactId></dependency>
    <dependency><groupId>org.bytedeco</groupId><artifactId>pytorch</artifactId><version>${pytorch.version}</version></dependency>
    <dependency><groupId>org.bytedeco</groupId><artifactId>pytorch</artifactId><version>${pytorch.version}</version><classifier>${pytorch.natives}</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>org.bytedeco</groupId><artifactId>javacpp</artifactId><version>${javacpp.version}</version></dependency>
    <dependency><groupId>org.bytedeco</groupId><artifactId>javacpp</artifactId><classifier>${nd4j.platform}</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>org.bytedeco</groupId><artifactId>openblas</artifactId><version>${openblas.version}</version></dependency>
    <dependency><groupId>org.bytedeco</groupId><artifactId>openblas</artifactId><classifier>${nd4j.platform}</classifier><scope>runtime</scope></dependency>

    <dependency><groupId>org.asyndgan</groupId><artifactId>generator-worker</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.asyndgan</groupId><artifactId>discriminator-worker</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.asyndgan</groupId><artifactId>unet</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>long</id>
      <properties><skipTests>false</skipTests></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
            <!-- Overrides -Dgroups=long, because most tests are shared with nn and have no tag. -->
            <configuration><groups>long | none()</groups></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Comes after the profiles above, in order to override them. -->
    <profile>
      <id>linux-arm64</id>
      <activation><os><name>linux</name><arch>aarch64</arch></os></activation>
      <properties><skipTests>true</skipTests></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <phase>test</phase>
                <goals><goal>run</goal></goals>
                <configuration><target><echo>SKIPPED: the tests of the torch engine, which has no build for ARM Linux</echo></target></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>torch-gpu</id>
      <dependencies>
        <dependency><groupId>org.bytedeco</groupId><artifactId>cuda</artifactId><version>${torch.cuda.version}</version><scope>runtime</scope></dependency>
        <dependency><groupId>org.bytedeco</groupId><artifactId>cuda</artifactId><version>${torch.cuda.version}</version><classifier>${nd4j.platform}</classifier><scope>runtime</scope></dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <!-- The network, optimiser and reference step tests of nn and lab apply to every backend, so they are
           recompiled here and run on this one. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>tests-of-every-backend</id>
            <phase>generate-test-sources</phase>
            <goals><goal>add-test-source</goal></goals>
            <configuration><sources><source>../nn/src/test/java</source><source>../runtime/src/fixtures/java</source><source>../../tools/lab/src/test/java</source></sources></configuration>
          </execution>
          <execution>
            <id>golden-numbers</id>
            <phase>generate-test-resources</phase>
            <goals><goal>add-test-resource</goal></goals>
            <configuration>
              <resources>
                <resource><directory>../nn/src/test/resources</directory></resource>
                <resource><directory>../../tools/lab/src/test/resources</directory><includes><include>golden/**</include></includes></resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <testIncludes>
                <include>org/asyndgan/nn/torch/**</include>
                <include>org/asyndgan/nn/network/*.java</include>
                <include>org/asyndgan/nn/diffusion/Denoiser*.java</include>
                <include>org/asyndgan/discriminator/algorithm/gradient/DeviceTrainingTest.java</include>
                <include>org/asyndgan/lab/reference/ReferenceStepTest.java</include>
                <include>org/asyndgan/fixture/*.java</include>
              </testIncludes>
              <testExcludes>
                <!-- specific to the nd4j backend -->
                <exclude>org/asyndgan/nn/network/MemoryTest.java</exclude>
                <!-- these do not depend on the backend -->
                <exclude>org/asyndgan/nn/network/ParameterCountTest.java</exclude>
                <exclude>org/asyndgan/nn/network/SafeTensorsTest.java</exclude>
                <exclude>org/asyndgan/nn/network/LearningRateTest.java</exclude>
              </testExcludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables><asyndgan.engine.backend>torch</asyndgan.engine.backend></systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
