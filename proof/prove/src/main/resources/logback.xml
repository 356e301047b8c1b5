<configuration>
  <!-- Members and clients run inside of the proofs' own process too; what they tell their operator is no output of a proof. -->
  <root level="OFF"/>
</configuration>
