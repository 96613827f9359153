<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.gossamer</groupId>
  <artifactId>gossamer-parent</artifactId>
  <version>0.8.0</version>
  <packaging>pom</packaging>
  <name>Gossamer</name>
  <description>A peer-to-peer monitoring mesh that watches networks, hosts and containers, stores traces, logs and metrics, and names the cause of an outage</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>protocol</module>
    <module>storage</module>
    <module>node</module>
    <module>cluster-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!--
      When the build began, so that a source edited during the build is newer than what comes out of it. To the millisecond: a checkout
      made in the same second would be newer, too, and be built a second time by the first start.
    -->
    <maven.build.timestamp.format>yyyyMMddHHmmssSSS</maven.build.timestamp.format>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- One version a library. netty and grpc move together: grpc-netty is built on Netty 4.2. -->
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <axe.version>4.14.1</axe.version>
    <awaitility.version>4.4.1</awaitility.version>
    <errorprone.version>2.54.0</errorprone.version>
    <grpc.version>1.86.0</grpc.version>
    <fabric8.version>8.0.0</fabric8.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>3.3.1</jackson.version>
    <jna.version>5.19.1</jna.version>
    <!-- Newer ones print a paragraph of their own into the log of every run. -->
    <jqwik.version>1.9.3</jqwik.version>
    <junit.version>5.14.5</junit.version>
    <logback.version>1.6.10</logback.version>
    <mcp.version>2.2.1</mcp.version>
    <micrometer.version>1.18.1</micrometer.version>
    <netty.version>4.2.22.Final</netty.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <nullaway.version>0.14.4</nullaway.version>
    <picocli.version>4.7.7</picocli.version>
    <protobuf.version>4.37.1</protobuf.version>
    <ratis.version>3.3.1</ratis.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <selenium.version>4.55.0</selenium.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <vertx.version>5.2.3</vertx.version>
    <palantir-format.version>2.103.0</palantir-format.version>

    <!--
      The lints are named, not "all": a newer JDK adds lints to "all", and a build that is clean on one JDK would
      then fail on the next. The profile "fast" replaces these values.
    -->
    <javac.lint>-Xlint:cast,deprecation,dep-ann,divzero,empty,fallthrough,finally,overrides,rawtypes,removal,static,unchecked,varargs</javac.lint>
    <javac.werror>-Werror</javac.werror>
    <!--
      Off are those that find matters of taste and not mistakes, and one that cannot be kept beside Netty: each of its
      writes returns a future, whose failure closes the channel anyway.
    -->
    <javac.plugin>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-.*
      -Xep:AddressSelection:OFF -Xep:CanonicalDuration:OFF -Xep:DoNotCallSuggester:OFF -Xep:FutureReturnValueIgnored:OFF
      -Xep:InvalidInlineTag:OFF -Xep:InvalidParam:OFF -Xep:LongDoubleConversion:OFF -Xep:LoopOverCharArray:OFF
      -Xep:MissingSummary:OFF -Xep:NonApiType:OFF -Xep:OperatorPrecedence:OFF -Xep:StatementSwitchToExpressionSwitch:OFF -Xep:StringConcatToTextBlock:OFF
      -Xep:AvoidValueSetter:OFF -Xep:BoxingComparator:OFF -Xep:ExposedPrivateType:OFF -Xep:IfChainToSwitch:OFF -Xep:InlineFormatString:OFF
      -Xep:MixedMutabilityReturnType:OFF -Xep:RefactorSwitch:OFF -Xep:UnnamedVariable:OFF
      -Xep:StringSplitter:OFF -Xep:VoidUsed:OFF -XepOpt:NullAway:OnlyNullMarked=true</javac.plugin>
    <!-- NullAway checks production code in packages that are @NullMarked. -->
    <javac.test.plugin>${javac.plugin} -Xep:NullAway:OFF</javac.test.plugin>

    <!-- The profile "dist" turns these on. -->
    <cyclonedx.skip>true</cyclonedx.skip>
    <assembly.skipAssembly>true</assembly.skipAssembly>
    <!-- Whether the compiler runs its checks. The profile "fast" turns them off. -->
    <javac.checked>true</javac.checked>
    <!-- Whether a change compiles its whole module. The profile "changed" compiles only the changed files. -->
    <maven.compiler.useIncrementalCompilation>true</maven.compiler.useIncrementalCompilation>

    <!-- -DskipTests means all of them; failsafe by itself asks for -DskipITs only. -->
    <skipTests>false</skipTests>
    <skipITs>${skipTests}</skipITs>

    <!-- Parallel JVMs for unit tests, and for integration tests, which mostly wait (at most six: see FreePorts). -->
    <test.jvms>2</test.jvms>
    <it.jvms>4</it.jvms>
    <!--
      Daemons of parallel tests end too soon to repay the optimising compiler, and verifying classes is a quarter of a start without a
      class archive. The other tiers keep the launcher's options.
    -->
    <it.daemon.jvm>-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</it.daemon.jvm>
    <!-- The unit tests to leave out, as a JUnit tag expression. -->
    <unit.skip>soak | ((slow | daemons) &amp; !smoke)</unit.skip>
    <!-- The integration tests to run, as JUnit tag expressions. The profiles below select other tiers. -->
    <it.tier>smoke &amp; !(extended | alone | soak)</it.tier>
    <it.serial>alone | soak</it.serial>
    <!-- A busy machine can stall real daemons, which they rightly report. Only tagged tests are rerun. -->
    <it.reruns>1</it.reruns>
    <failsafe.failOnFlakeCount>5</failsafe.failOnFlakeCount>
    <!-- The optimising compiler repays its own cost only after some minutes of computing. -->
    <test.jit>-XX:TieredStopAtLevel=1</test.jit>
    <!--
      The JVM that runs the tests. It may hold the architecture checks' classes and a whole recording at once. Netty checks every buffer
      for leaks, but takes no stack trace at each read and write.
    -->
    <test.jvm>-XX:+UseSerialGC -Xmx1g ${test.jit} --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Dio.netty.leakDetection.level=paranoid -Dio.netty.leakDetection.acquireAndReleaseOnly=true</test.jvm>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.gossamer</groupId>
        <artifactId>gossamer-protocol</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gossamer</groupId>
        <artifactId>gossamer-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gossamer</groupId>
        <artifactId>gossamer-node</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-bom</artifactId>
        <version>${protobuf.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-bom</artifactId>
        <version>${micrometer.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-bom</artifactId>
        <version>1.69.1</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.zipkin.zipkin2</groupId>
        <artifactId>zipkin-tests</artifactId>
        <version>3.6.0</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry.proto</groupId>
        <artifactId>opentelemetry-proto</artifactId>
        <version>1.12.0-alpha</version>
      </dependency>
      <dependency>
        <groupId>io.zipkin.zipkin2</groupId>
        <artifactId>zipkin</artifactId>
        <version>3.6.0</version>
      </dependency>
      <dependency>
        <groupId>com.dynatrace.hash4j</groupId>
        <artifactId>hash4j</artifactId>
        <version>0.32.0</version>
      </dependency>
      <dependency>
        <groupId>io.airlift</groupId>
        <artifactId>aircompressor</artifactId>
        <version>2.0.3</version>
      </dependency>
      <dependency>
        <groupId>org.tukaani</groupId>
        <artifactId>xz</artifactId>
        <version>1.13</version>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-client</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-grpc</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-metrics-default</artifactId>
        <!-- A small plug-in, which uses the server's own libraries. -->
        <version>3.3.0</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Ed25519 nine times as fast as the JDK's, which is the largest cost of a mesh whose every row is signed. -->
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.eclipse.angus</groupId>
        <artifactId>angus-mail</artifactId>
        <version>2.0.5</version>
      </dependency>
      <dependency>
        <groupId>org.jsmpp</groupId>
        <artifactId>jsmpp</artifactId>
        <version>3.0.2</version>
      </dependency>
      <dependency>
        <groupId>com.samskivert</groupId>
        <artifactId>jmustache</artifactId>
        <version>1.17</version>
      </dependency>
      <dependency>
        <groupId>io.github.java-diff-utils</groupId>
        <artifactId>java-diff-utils</artifactId>
        <version>4.18</version>
      </dependency>
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>oauth2-oidc-sdk</artifactId>
        <version>11.39.1</version>
        <!-- Annotations, and the bytecode generator that maps JSON to beans, which Nimbus does not do. -->
        <exclusions>
          <exclusion>
            <groupId>com.github.stephenc.jcip</groupId>
            <artifactId>jcip-annotations</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.ow2.asm</groupId>
            <artifactId>asm</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>1.9</version>
      </dependency>
      <dependency>
        <groupId>com.icegreen</groupId>
        <artifactId>greenmail</artifactId>
        <version>2.1.19</version>
        <!-- It uses the node's mail and logging libraries. -->
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.randomcutforest</groupId>
        <artifactId>randomcutforest-core</artifactId>
        <version>4.4.0</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-csv</artifactId>
        <version>1.14.1</version>
      </dependency>
      <dependency>
        <groupId>io.modelcontextprotocol.sdk</groupId>
        <artifactId>mcp-core</artifactId>
        <version>${mcp.version}</version>
      </dependency>
      <dependency>
        <groupId>io.modelcontextprotocol.sdk</groupId>
        <artifactId>mcp-json-jackson3</artifactId>
        <version>${mcp.version}</version>
        <!-- The tools check their own arguments and have no output schemas. -->
        <exclusions>
          <exclusion>
            <groupId>com.networknt</groupId>
            <artifactId>json-schema-validator</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- The JDBC drivers of MariaDB and MySQL are under the LGPL and the GPL. These are under Apache-2.0, and run on our Netty. -->
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-pg-client</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-mysql-client</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <!-- The drivers need no QUIC, DNS, OpenSSL or JSON, and we have the rest of Netty. -->
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-core</artifactId>
        <version>${vertx.version}</version>
        <exclusions>
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- The MCP SDK asks for a release candidate. -->
      <dependency>
        <groupId>io.projectreactor</groupId>
        <artifactId>reactor-core</artifactId>
        <version>3.9.1</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <!-- Gives every node its line and column, so that a configuration error can name them. -->
      <dependency>
        <groupId>dnsjava</groupId>
        <artifactId>dnsjava</artifactId>
        <version>3.7.1</version>
      </dependency>
      <dependency>
        <groupId>com.google.javascript</groupId>
        <artifactId>closure-compiler</artifactId>
        <version>v20261118</version>
      </dependency>
      <dependency>
        <groupId>com.ibm.icu</groupId>
        <artifactId>icu4j</artifactId>
        <version>79.1</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-httpclient-jdk</artifactId>
        <version>${fabric8.version}</version>
        <!-- Objects are read as plain JSON, so the models of the API groups are left out. -->
        <exclusions>
          <exclusion>
            <groupId>io.fabric8</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-client-api</artifactId>
        <version>${fabric8.version}</version>
        <exclusions>
          <exclusion>
            <groupId>io.fabric8</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-core</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml-engine.version}</version>
      </dependency>
      <dependency>
        <groupId>net.java.dev.jna</groupId>
        <artifactId>jna</artifactId>
        <version>${jna.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>jul-to-slf4j</artifactId>
        <version>${slf4j.version}</version>
      </dependency>

      <!-- Libraries above disagree about these; the newest that any of them asks for wins. -->
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>33.8.0-jre</version>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>2.15.0</version>
      </dependency>
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${errorprone.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>1.0.1</version>
      </dependency>

      <!-- Tests -->
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-chrome-driver</artifactId>
        <version>${selenium.version}</version>
      </dependency>
      <!-- Only axe's own script is used, which its jar carries. -->
      <dependency>
        <groupId>com.deque.html.axe-core</groupId>
        <artifactId>selenium</artifactId>
        <version>${axe.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-XDcompilePolicy=simple</arg>
              <!-- Joined by plain code: the default makes hidden classes in every daemon that no class archive holds. -->
              <arg>-XDstringConcat=inline</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>${javac.lint}</arg>
              <arg>${javac.werror}</arg>
              <arg>${javac.plugin}</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${errorprone.version}</version>
              </path>
              <path>
                <groupId>com.uber.nullaway</groupId>
                <artifactId>nullaway</artifactId>
                <version>${nullaway.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
          <executions>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <compilerArgs>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>${javac.lint}</arg>
                  <arg>${javac.werror}</arg>
                  <arg>${javac.test.plugin}</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <useModulePath>false</useModulePath>
            <trimStackTrace>false</trimStackTrace>
            <runOrder>alphabetical</runOrder>
            <properties>
              <configurationParameters>
                jqwik.reporting.onlyfailures = true
              </configurationParameters>
            </properties>
            <excludedGroups>${unit.skip}</excludedGroups>
            <!-- These tests mostly compute, so more JVMs than cores gain little. They share no file. -->
            <forkCount>${test.jvms}</forkCount>
            <systemPropertyVariables>
              <jqwik.database>target/jqwik-database-${surefire.forkNumber}</jqwik.database>
            </systemPropertyVariables>
            <!-- Not /tmp, which may be small, or let nothing in it run: native libraries are unpacked there. -->
            <argLine>${test.jvm} -Dtest.jvm.number=${surefire.forkNumber} -Djava.io.tmpdir=${project.build.directory}</argLine>
          </configuration>
        </plugin>
        <!-- Tests named *IT start what `package` made: they run in `verify` only. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <useModulePath>false</useModulePath>
            <trimStackTrace>false</trimStackTrace>
            <!-- The same on every machine, and it starts the long upgrade tests early. -->
            <runOrder>alphabetical</runOrder>
            <argLine>${test.jvm} -Dtest.jvm.number=${surefire.forkNumber} -Djava.io.tmpdir=${project.build.directory}</argLine>
          </configuration>
          <executions>
            <execution>
              <id>untagged</id>
              <goals>
                <goal>integration-test</goal>
              </goals>
              <configuration>
                <forkCount>${it.jvms}</forkCount>
                <groups>(${it.tier}) &amp; none()</groups>
              </configuration>
            </execution>
            <execution>
              <id>parallel</id>
              <goals>
                <goal>integration-test</goal>
              </goals>
              <configuration>
                <forkCount>${it.jvms}</forkCount>
                <groups>(${it.tier}) &amp; any() &amp; !(${it.serial})</groups>
                <environmentVariables>
                  <GOSSAMER_JAVA_OPTS>${it.daemon.jvm}</GOSSAMER_JAVA_OPTS>
                </environmentVariables>
                <rerunFailingTestsCount>${it.reruns}</rerunFailingTestsCount>
              </configuration>
            </execution>
            <!-- Tests that measure, or that a busy machine would spoil, run one at a time. -->
            <execution>
              <id>alone</id>
              <goals>
                <goal>integration-test</goal>
              </goals>
              <configuration>
                <groups>(${it.tier}) &amp; (${it.serial})</groups>
                <rerunFailingTestsCount>${it.reruns}</rerunFailingTestsCount>
              </configuration>
            </execution>
            <execution>
              <id>verdict</id>
              <goals>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.14</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <palantirJavaFormat>
                <version>${palantir-format.version}</version>
              </palantirJavaFormat>
            </java>
          </configuration>
          <executions>
            <execution>
              <id>format</id>
              <phase>verify</phase>
              <goals>
                <goal>check</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
          <dependencies>
            <dependency>
              <groupId>de.skuzzle.enforcer</groupId>
              <artifactId>restrict-imports-enforcer-rule</artifactId>
              <version>3.0.2</version>
            </dependency>
          </dependencies>
          <executions>
            <execution>
              <id>versions</id>
              <goals>
                <goal>enforce</goal>
              </goals>
              <configuration>
                <rules>
                  <requireMavenVersion>
                    <version>[3.10,)</version>
                  </requireMavenVersion>
                  <requireJavaVersion>
                    <version>[25,)</version>
                  </requireJavaVersion>
                  <dependencyConvergence/>
                  <requireUpperBoundDeps/>
                </rules>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- The compiler takes classes for up to date whatever options made them, so a build deletes those of a less thorough one. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>unchecked-classes</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:if="ant:if" xmlns:unless="ant:unless">
                <macrodef name="redo">
                  <attribute name="marker"/>
                  <attribute name="thorough"/>
                  <sequential>
                    <available file="${project.build.directory}/@{marker}" property="has.@{marker}"/>
                    <touch unless:true="@{thorough}" unless:set="has.@{marker}" file="${project.build.directory}/@{marker}" mkdirs="true" verbose="false"/>
                    <delete if:true="@{thorough}" if:set="has.@{marker}">
                      <fileset dir="${project.build.directory}" includes="classes/**/*.class test-classes/**/*.class" excludes="classes/io/gossamer/proto/**">
                        <depend targetdir="${project.build.directory}" granularity="0">
                          <mergemapper to="@{marker}"/>
                        </depend>
                      </fileset>
                    </delete>
                    <delete if:true="@{thorough}" file="${project.build.directory}/@{marker}" quiet="true"/>
                  </sequential>
                </macrodef>
                <redo marker="unchecked" thorough="${javac.checked}"/>
                <redo marker="partial" thorough="${maven.compiler.useIncrementalCompilation}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The tarball, with its SBOM, notices and manual page. It comes before "fast", which overrides it. -->
    <profile>
      <id>dist</id>
      <activation>
        <property>
          <name>skipTests</name>
        </property>
      </activation>
      <properties>
        <cyclonedx.skip>false</cyclonedx.skip>
        <assembly.skipAssembly>false</assembly.skipAssembly>
      </properties>
    </profile>
    <!-- Every test that needs neither root nor other programs. -->
    <profile>
      <id>full</id>
      <properties>
        <unit.skip>soak</unit.skip>
        <it.tier>!(extended | alone | soak)</it.tier>
      </properties>
    </profile>
    <!-- The inner loop: compile and test only. `mvn verify` without it is what counts. -->
    <profile>
      <id>fast</id>
      <properties>
        <javac.checked>false</javac.checked>
        <javac.lint>-Xlint:none</javac.lint>
        <javac.werror>-nowarn</javac.werror>
        <javac.plugin>-Xdiags:verbose</javac.plugin>
        <javac.test.plugin>${javac.plugin}</javac.test.plugin>
        <cyclonedx.skip>true</cyclonedx.skip>
        <enforcer.skip>true</enforcer.skip>
        <spotless.check.skip>true</spotless.check.skip>
        <assembly.skipAssembly>true</assembly.skipAssembly>
      </properties>
    </profile>
    <profile>
      <id>changed</id>
      <properties>
        <maven.compiler.useIncrementalCompilation>false</maven.compiler.useIncrementalCompilation>
      </properties>
    </profile>
    <!-- A test that is named runs whatever its tier, except for soak methods. -->
    <profile>
      <id>named-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <it.tier>!soak</it.tier>
        <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
      </properties>
    </profile>
    <profile>
      <id>named-unit-test</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <unit.skip>nothing</unit.skip>
      </properties>
    </profile>
    <!-- Integration tests that are slow, or need root, a browser or other programs. -->
    <profile>
      <id>extended</id>
      <properties>
        <it.tier>(extended | alone) &amp; !soak</it.tier>
        <!-- These tests keep two cores busy, and with a fourth they starve each other's daemons. -->
        <it.jvms>3</it.jvms>
      </properties>
    </profile>
    <profile>
      <id>soak</id>
      <properties>
        <it.tier>soak</it.tier>
        <it.serial>alone</it.serial>
        <it.jvms>2</it.jvms>
        <it.daemon.jvm/>
        <unit.skip>!soak</unit.skip>
      </properties>
    </profile>
  </profiles>
</project>
