<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>app.teleplay</groupId><artifactId>jellyfin-tests</artifactId><version>1</version>
  <packaging>pom</packaging>
  <description>The models with which Jellyfin's apps for Android decode responses. Only tests use them.</description>
  <dependencies>
    <dependency><groupId>org.jellyfin.sdk</groupId><artifactId>jellyfin-model-jvm</artifactId><version>1.8.12</version></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
    </plugins>
  </build>
</project>
