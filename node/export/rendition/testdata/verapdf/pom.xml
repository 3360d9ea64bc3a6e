<!-- The validation libraries of veraPDF, for make verapdf. They are not part of Recto. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>recto</groupId>
  <artifactId>validate</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.verapdf</groupId>
      <artifactId>validation-model</artifactId>
      <version>1.30.2</version>
    </dependency>
  </dependencies>
</project>
