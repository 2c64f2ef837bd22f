<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.asyndgan</groupId><artifactId>asyndgan</artifactId><version>0.3.0</version></parent>
  <artifactId>core</artifactId>
  <name>AsynDGAN core</name>
  <description>The training algorithm and its value types</description>

  <properties><forkCount>${test.forks}</forkCount></properties>

  <dependencies>
    <dependency><groupId>org.asyndgan</groupId><artifactId>nn</artifactId></dependency>
    <dependency><groupId>org.asyndgan</groupId><artifactId>imaging</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
