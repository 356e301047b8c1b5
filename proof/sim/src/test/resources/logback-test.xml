<configuration>
  <!-- Members under faults log a great deal, which would bury the output of the tests. -->
  <root level="OFF"/>
</configuration>
