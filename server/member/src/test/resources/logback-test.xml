<configuration>
  <!-- What a member tells its operator while tests mistreat it is no output of the tests. -->
  <root level="OFF"/>
</configuration>
