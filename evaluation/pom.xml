<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.asyndgan</groupId><artifactId>asyndgan</artifactId><version>0.3.0</version></parent>
  <artifactId>evaluation</artifactId>
  <name>AsynDGAN evaluation</name>
  <description>Baseline U-Nets, intervals, tables and charts for the reports</description>

  <dependencies>
    <dependency><groupId>org.asyndgan</groupId><artifactId>worker</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId></dependency>
    <dependency><groupId>org.knowm.xchart</groupId><artifactId>xchart</artifactId></dependency>
  </dependencies>
</project>
