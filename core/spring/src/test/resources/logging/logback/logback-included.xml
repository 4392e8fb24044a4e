<included>
  <springProperty name="PORT" source="collector.port" defaultValue="0"/>
</included>
