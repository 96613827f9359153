<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.gossamer</groupId>
    <artifactId>gossamer-parent</artifactId>
    <version>0.8.0</version>
  </parent>

  <artifactId>gossamer-storage</artifactId>
  <name>Gossamer: storage</name>
  <description>One node's stores of network history, traces, logs and metrics</description>

  <dependencies>
    <dependency>
      <groupId>io.gossamer</groupId>
      <artifactId>gossamer-protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry.proto</groupId>
      <artifactId>opentelemetry-proto</artifactId>
    </dependency>
    <dependency>
      <groupId>com.dynatrace.hash4j</groupId>
      <artifactId>hash4j</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>imports</id>
            <phase>process-sources</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <RestrictImports>
                  <reason>storage knows the disk, not the network: protocol and RocksDB only.</reason>
                  <bannedImports>
                    <bannedImport>io.netty.**</bannedImport>
                    <bannedImport>io.grpc.**</bannedImport>
                    <bannedImport>org.apache.ratis.**</bannedImport>
                    <bannedImport>com.sun.jna.**</bannedImport>
                    <bannedImport>picocli.**</bannedImport>
                    <bannedImport>io.micrometer.**</bannedImport>
                    <bannedImport>org.snakeyaml.**</bannedImport>
                    <bannedImport>com.google.common.**</bannedImport>
                  </bannedImports>
                </RestrictImports>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
