<project name="hello" default="jar">
  <target name="jar">
    <mkdir dir="classes"/>
    <javac srcdir="src" destdir="classes" includeantruntime="false">
      <compilerarg line="-Xlint:all -Werror"/>
    </javac>
    <!-- Without a fixed date, every build gives a different jar. -->
    <jar destfile="hello.jar" basedir="classes" modificationtime="2000-01-01T00:00:00Z">
      <manifest>
        <attribute name="Main-Class" value="Hello"/>
      </manifest>
    </jar>
  </target>
</project>
