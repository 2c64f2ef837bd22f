<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.asyndgan</groupId><artifactId>asyndgan</artifactId><version>0.3.0</version></parent>
  <artifactId>experiments</artifactId>
  <name>AsynDGAN experiments</name>
  <description>The paper's comparisons; not part of the distribution</description>

  <dependencies>
    <dependency><groupId>org.asyndgan</groupId><artifactId>command</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Writes the class path for ./asyndgan. -->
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
    </plugins>
  </build>
</project>
