<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.gossamer</groupId>
    <artifactId>gossamer-parent</artifactId>
    <version>0.8.0</version>
  </parent>

  <artifactId>gossamer-protocol</artifactId>
  <name>Gossamer: protocol</name>
  <description>Messages, codecs and protocol state machines</description>

  <dependencies>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-protobuf</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <protoc>${protobuf.version}</protoc>
          <sourceDirectories>
            <sourceDirectory>src/main/proto</sourceDirectory>
          </sourceDirectories>
          <plugins>
            <plugin kind="binary-maven">
              <groupId>io.grpc</groupId>
              <artifactId>protoc-gen-grpc-java</artifactId>
              <version>${grpc.version}</version>
              <!-- Without this the stubs need javax.annotation.Generated, which left the JDK in 11. -->
              <options>@generated=omit</options>
            </plugin>
          </plugins>
          <!-- The .proto files travel in the jar, so that a client in another language can be generated from it. -->
          <embedSourcesInClassOutputs>true</embedSourcesInClassOutputs>
          <failOnMissingSources>false</failOnMissingSources>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- The generated code is compiled by itself and without checks, so that only a changed .proto file repeats that. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>generated</id>
            <phase>process-resources</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <compileSourceRoots>${project.build.directory}/generated-sources/protobuf</compileSourceRoots>
              <useIncrementalCompilation>true</useIncrementalCompilation>
              <proc>none</proc>
              <debuglevel>lines,source</debuglevel>
              <compilerArgs combine.self="override">
                <arg>-XDstringConcat=inline</arg>
              </compilerArgs>
            </configuration>
          </execution>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots>${project.build.sourceDirectory}</compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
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
                  <reason>protocol is pure: the JDK, protobuf and gRPC stubs only. Put an adapter into storage or node.</reason>
                  <bannedImports>
                    <bannedImport>io.netty.**</bannedImport>
                    <bannedImport>org.rocksdb.**</bannedImport>
                    <bannedImport>org.apache.ratis.**</bannedImport>
                    <bannedImport>com.sun.jna.**</bannedImport>
                    <bannedImport>picocli.**</bannedImport>
                    <bannedImport>io.micrometer.**</bannedImport>
                    <bannedImport>io.grpc.netty.**</bannedImport>
                    <bannedImport>org.snakeyaml.**</bannedImport>
                    <bannedImport>org.slf4j.**</bannedImport>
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
