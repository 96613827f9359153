<?xml version="1.0" encoding="UTF-8"?>
<!--
  Lays the distribution out under target/distribution/gossamer and then renames it to target/gossamer.

  Third-party jars are copied unchanged, so tests and production run the same code and the SBOM's hashes match. Their native
  libraries for glibc Linux are also extracted to lib/native. Otherwise each start would unpack them into the temporary directory:
  17 MB for RocksDB alone, left there by every kill, and impossible where /tmp is small or noexec.
-->
<project name="distribution" default="layout" xmlns:if="ant:if" xmlns:unless="ant:unless">
  <property name="work" location="${project.build.directory}/distribution"/>
  <property name="jars" location="${work}/jars-${build.began}"/>
  <property name="new" location="${work}/gossamer"/>
  <property name="final" location="${project.build.directory}/gossamer"/>
  <property name="sbom" location="${project.build.directory}/sbom.cdx.json"/>
  <!-- Only `gossamer mcp` uses these. Every jar on a class path costs time and memory, so no other process has them. -->
  <property name="mcp.jars" value="mcp-*.jar reactor-core-*.jar reactive-streams-*.jar jackson-databind-*.jar jackson-annotations-*.jar"/>
  <!-- Likewise for a daemon in Kubernetes. -->
  <property name="kubernetes.jars" value="kubernetes-*.jar jackson-data*.jar jackson-annotations-*.jar snakeyaml-?.*.jar"/>

  <!-- A jar of this build without the umask of whoever built it, which Maven writes into each entry. -->
  <macrodef name="settle">
    <attribute name="from"/>
    <attribute name="to"/>
    <sequential>
      <zip destfile="${new}/lib/@{to}" keepcompression="true">
        <zipfileset src="@{from}" filemode="644" dirmode="755"/>
      </zip>
    </sequential>
  </macrodef>

  <macrodef name="natives">
    <attribute name="platform"/>
    <attribute name="includes"/>
    <sequential>
      <unzip dest="${new}/lib/native/@{platform}">
        <fileset dir="${jars}" includes="rocksdbjni-* jna-* ratis-thirdparty-misc-* netty-transport-native-epoll-*"/>
        <patternset includes="@{includes}"/>
        <flattenmapper/>
      </unzip>
    </sequential>
  </macrodef>

  <!-- Runs a single-file program from tools/ against the new distribution. -->
  <macrodef name="generate">
    <attribute name="tool"/>
    <element name="arguments" implicit="true"/>
    <sequential>
      <exec executable="${java.home}/bin/java" failonerror="true">
        <arg line="-XX:TieredStopAtLevel=1 -cp"/>
        <arg value="${new}/lib/*"/>
        <arg file="${module}/src/main/distribution/tools/@{tool}.java"/>
        <arguments/>
      </exec>
    </sequential>
  </macrodef>

  <target name="layout">
    <delete dir="${new}"/>
    <!-- The packages of an older build must not pass for those of this build. -->
    <delete>
      <fileset dir="${project.build.directory}" includes="gossamer-*.tar.gz packages/*"/>
    </delete>
    <mkdir dir="${new}/lib/native"/>
    <copy todir="${new}/lib">
      <fileset dir="${jars}" includes="*.jar" excludes="gossamer-*.jar"/>
    </copy>
    <settle from="${own.jar}" to="gossamer-node.jar"/>
    <settle from="${jars}/gossamer-protocol-${version}.jar" to="gossamer-protocol-${version}.jar"/>
    <settle from="${jars}/gossamer-storage-${version}.jar" to="gossamer-storage-${version}.jar"/>

    <natives platform="linux-x86_64" includes="librocksdbjni-linux64.so com/sun/jna/linux-x86-64/*.so META-INF/native/*x86_64.so"/>
    <natives platform="linux-aarch_64" includes="librocksdbjni-linux-aarch64.so com/sun/jna/linux-aarch64/*.so META-INF/native/*aarch_64.so"/>

    <!-- The class path, one jar a line. The class archive needs the same order at every start. -->
    <pathconvert property="class.path" pathsep="${line.separator}">
      <path>
        <sort>
          <fileset dir="${new}/lib" includes="gossamer-*.jar"/>
        </sort>
        <sort>
          <fileset dir="${new}/lib" includes="*.jar" excludes="gossamer-*.jar ${mcp.jars} ${kubernetes.jars}"/>
        </sort>
      </path>
      <flattenmapper/>
    </pathconvert>
    <echo file="${new}/lib/agent.path" message="${class.path}${line.separator}"/>
    <pathconvert property="mcp.path" pathsep="${line.separator}">
      <sort>
        <fileset dir="${new}/lib" includes="${mcp.jars}"/>
      </sort>
      <flattenmapper/>
    </pathconvert>
    <echo file="${new}/lib/mcp.path" message="${mcp.path}${line.separator}"/>
    <pathconvert property="kubernetes.path" pathsep="${line.separator}">
      <sort>
        <fileset dir="${new}/lib" includes="${kubernetes.jars}"/>
      </sort>
      <flattenmapper/>
    </pathconvert>
    <echo file="${new}/lib/kubernetes.path" message="${kubernetes.path}${line.separator}"/>

    <copy todir="${new}/bin">
      <fileset dir="${module}/src/main/distribution/bin"/>
    </copy>
    <copy todir="${new}/config">
      <fileset dir="${module}/../config"/>
    </copy>
    <copy todir="${new}/proto">
      <fileset dir="${module}/../protocol/src/main/proto"/>
    </copy>
    <copy todir="${new}">
      <fileset dir="${module}/.." includes="LICENSE *.md docs/** examples/**" excludes="**/target/**"/>
    </copy>

    <!-- What only packages need; the profile "dist" adds it. An offline build has no SBOM. -->
    <sequential unless:true="${assembly.skipAssembly}">
      <generate tool="CommandDocs">
        <arg file="${new}/share"/>
        <arg value="${version}"/>
      </generate>
      <available property="has.sbom" file="${sbom}"/>
      <echo level="warning" unless:set="has.sbom">No SBOM and no third-party notices: build online before you distribute this.</echo>
      <copy file="${sbom}" todir="${new}" if:set="has.sbom"/>
      <generate tool="Notices" if:set="has.sbom">
        <arg file="${new}"/>
        <arg file="${module}/src/main/page/vendor/licences.txt"/>
      </generate>
    </sequential>

    <!-- The start script keys its class archive by this: reading every jar at each start would cost more than it saves. -->
    <checksum algorithm="SHA-256" totalproperty="digest">
      <fileset dir="${new}/lib"/>
    </checksum>
    <delete>
      <fileset dir="${new}/lib" includes="**/*.SHA-256"/>
    </delete>
    <echo file="${new}/lib/digest" message="${digest}${line.separator}"/>

    <chmod type="file" perm="644">
      <fileset dir="${new}" excludes="bin/**"/>
    </chmod>
    <chmod type="file" perm="755">
      <fileset dir="${new}/bin"/>
    </chmod>
    <chmod type="dir" perm="755">
      <dirset dir="${new}"/>
    </chmod>
    <!-- One time for all files: equal sources give an equal archive, and a rebuild keeps the class archive good. -->
    <touch datetime="${project.build.outputTimestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX">
      <fileset dir="${new}"/>
    </touch>

    <delete dir="${work}/old"/>
    <mkdir dir="${final}"/>
    <move file="${final}" tofile="${work}/old"/>
    <move file="${new}" tofile="${final}"/>
    <touch file="${project.build.directory}/gossamer.stamp" datetime="${build.began} +0000" pattern="yyyyMMddHHmmssSSS Z"/>
    <delete dir="${work}"/>
  </target>
</project>
