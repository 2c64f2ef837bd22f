<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.asyndgan</groupId><artifactId>asyndgan</artifactId><version>0.8.0</version><relativePath>../..</relativePath></parent>
  <artifactId>runs</artifactId>
  <name>AsynDGAN runs</name>
  <description>A run's plan, folder, data set and report</description>

  <dependencies>
    <dependency><groupId>org.asyndgan</groupId><artifactId>local-stack</artifactId></dependency>
    <dependency><groupId>org.asyndgan</groupId><artifactId>generator-worker</artifactId></dependency>
    <dependency><groupId>org.asyndgan</groupId><artifactId>discriminator-worker</artifactId></dependency>
    <dependency><groupId>org.asyndgan</groupId><artifactId>segmentation-trainer</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>false</filtering>
        <excludes><exclude>org/asyndgan/runs/dataset/version.properties</exclude></excludes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes><include>org/asyndgan/runs/dataset/version.properties</include></includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>shared-test-fixtures</id>
            <goals><goal>add-test-source</goal></goals>
            <configuration><sources><source>src/fixtures/java</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
