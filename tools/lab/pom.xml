<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.asyndgan</groupId><artifactId>asyndgan</artifactId><version>0.8.0</version><relativePath>../..</relativePath></parent>
  <artifactId>lab</artifactId>
  <name>AsynDGAN lab</name>
  <description>The paper's experiments, benchmarks, the soak test and simulations of whole federations; not part of the distribution</description>

  <properties>
    <tests.compiler>${tests.late-compiler}</tests.compiler>
    <forkCount>${tests.forks}</forkCount>
    <!-- libtorch's JavaCPP version, which does not change ND4J's results. -->
    <javacpp.version>1.5.14</javacpp.version>
    <openblas.version>0.3.34-1.5.14</openblas.version>
  </properties>

  <dependencies>
    <dependency><groupId>org.asyndgan</groupId><artifactId>cli</artifactId></dependency>
    <dependency><groupId>org.asyndgan</groupId><artifactId>nn-torch</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <!-- Writes the class path for ./asyndgan bench. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path</id>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/${class-path.file}</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>shared-test-fixtures</id>
            <goals><goal>add-test-source</goal></goals>
            <configuration>
              <sources>
                <source>../../libs/runtime/src/fixtures/java</source>
                <source>../../cli/src/fixtures/java</source>
                <source>../../libs/imaging/src/fixtures/java</source>
                <source>../../libs/kafka/src/fixtures/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
