<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.asyndgan</groupId><artifactId>asyndgan</artifactId><version>0.8.0</version></parent>
  <artifactId>cli</artifactId>
  <name>AsynDGAN cli</name>
  <description>The asyndgan command: runs the whole pipeline on one machine or a single worker, and sets up federations</description>

  <properties>
    <tests.compiler>${tests.late-compiler}</tests.compiler>
    <forkCount>${tests.forks}</forkCount>
    <dist.name>asyndgan-${project.version}</dist.name>
    <dist.folder>${project.build.directory}/dist/${dist.name}</dist.folder>
  </properties>

  <dependencies>
    <dependency><groupId>org.asyndgan</groupId><artifactId>federation</artifactId></dependency>
    <dependency><groupId>org.asyndgan</groupId><artifactId>runs</artifactId></dependency>
    <dependency><groupId>org.asyndgan</groupId><artifactId>local-stack</artifactId></dependency>
    <dependency><groupId>org.asyndgan</groupId><artifactId>generator-worker</artifactId></dependency>
    <dependency><groupId>org.asyndgan</groupId><artifactId>discriminator-worker</artifactId></dependency>
    <dependency><groupId>org.asyndgan</groupId><artifactId>segmentation-trainer</artifactId></dependency>

    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>me.tongfei</groupId><artifactId>progressbar</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>

    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-kafka</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <!-- ./mvnw -Pdist package builds target/asyndgan-VERSION.tar.gz for the current platform (nd4j.platform).
         It needs only Java 25. -->
    <profile>
      <id>dist</id>
      <build>
        <plugins>
          <plugin>
            <!-- The software bill of materials: target/sbom.json. -->
            <groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>sbom</id>
                <phase>package</phase>
                <goals><goal>makeBom</goal></goals>
                <configuration>
                  <outputFormat>json</outputFormat>
                  <outputName>sbom</outputName>
                  <includeTestScope>false</includeTestScope>
                  <includeLicenseText>false</includeLicenseText>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>dist-jars</id>
                <phase>package</phase>
                <goals><goal>copy-dependencies</goal></goals>
                <configuration>
                  <includeScope>runtime</includeScope>
                  <outputDirectory>${dist.folder}/lib</outputDirectory>
                  <overWriteReleases>true</overWriteReleases>
                </configuration>
              </execution>
              <execution>
                <id>dist-class-path</id>
                <phase>package</phase>
                <goals><goal>build-classpath</goal></goals>
                <configuration>
                  <includeScope>runtime</includeScope>
                  <prefix>lib</prefix>
                  <outputFile>${dist.folder}/lib/class-path</outputFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>dist</id>
                <phase>package</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <property name="root" value="${project.basedir}/.."/>
                    <property name="archive" value="${project.build.directory}/${dist.name}.tar.gz"/>
                    <!-- Confluent's client is unpacked into schemas.jar, so Maven lists it only with -Pconfluent-repo. -->
                    <replaceregexp file="${project.build.directory}/sbom.json" flags="s" encoding="UTF-8"
                        match='\n  "components" : \[(?!.*kafka-schema-registry-client)'
                        replace='\0 { "type" : "library", "group" : "io.confluent", "name" : "kafka-schema-registry-client", "version" : "${confluent.version}", "purl" : "pkg:maven/io.confluent/kafka-schema-registry-client@${confluent.version}" },'/>
                    <copy todir="${dist.folder}" overwrite="true">
                      <fileset dir="${root}" includes="asyndgan,*.md,LICENSE,NOTICE,CITATION.cff,docs/**,schemas/README.md,infra/monai/*,infra/pytorch/*,infra/helm/**,infra/systemd/*,infra/sni/*,infra/managed/*,samples/nuclei/**,samples/README.md"/>
                      <fileset dir="${root}/libs/local-stack/target" includes="registry/**"/>
                      <fileset dir="${project.build.directory}" includes="sbom.json"/>
                    </copy>
                    <copy todir="${dist.folder}/lib" overwrite="true" file="${project.build.directory}/cli-${project.version}.jar"/>
                    <touch datetime="${project.build.outputTimestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX"><fileset dir="${dist.folder}"/></touch>
                    <delete file="${archive}"/>
                    <tar destfile="${archive}" compression="gzip" longfile="posix">
                      <tarfileset dir="${dist.folder}" prefix="${dist.name}" filemode="755" includes="asyndgan,infra/systemd/install-site"/>
                      <tarfileset dir="${dist.folder}" prefix="${dist.name}" excludes="asyndgan,infra/systemd/install-site"/>
                    </tar>
                    <delete dir="${dist.folder}"/>
                    <checksum file="${archive}" algorithm="SHA-256" fileext=".sha256" format="MD5SUM" forceoverwrite="true"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- ./asyndgan activates one of these profiles when the torch engine is selected. -->
    <profile>
      <id>torch</id>
      <properties><dist.name>asyndgan-${project.version}-torch</dist.name></properties>
      <dependencies><dependency><groupId>org.asyndgan</groupId><artifactId>nn-torch</artifactId><scope>runtime</scope></dependency></dependencies>
    </profile>
    <profile>
      <id>torch-gpu</id>
      <properties><dist.name>asyndgan-${project.version}-torch-gpu</dist.name></properties>
      <dependencies><dependency><groupId>org.asyndgan</groupId><artifactId>nn-torch</artifactId><scope>runtime</scope></dependency></dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>shared-test-fixtures</id>
            <goals><goal>add-test-source</goal></goals>
            <configuration>
              <sources>
                <source>src/fixtures/java</source>
                <source>../libs/imaging/src/fixtures/java</source>
                <source>../libs/runs/src/fixtures/java</source>
                <source>../libs/runtime/src/fixtures/java</source>
                <source>../libs/kafka/src/fixtures/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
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
