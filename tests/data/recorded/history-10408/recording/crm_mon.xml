<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-29 13:05:17Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Tue Dec 29 13:05:17 2026"/>
    <last_change time="Tue Dec 29 13:02:51 2026" user="hacluster" client="crmd" origin="node02"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="4" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_history>
    <node name="node01">
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="18" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 13:04:19 2026" exec-time="597ms" queue-time="0ms"/>
        <operation_history call="19" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 13:04:19 2026" exec-time="42ms" queue-time="3ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="25" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 13:04:19 2026" exec-time="582ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 13:04:20 2026" exec-time="34ms" queue-time="5ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="66" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 13:04:04 2026" exec-time="33ms" queue-time="0ms"/>
        <operation_history call="68" task="stop" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 13:04:18 2026" exec-time="463ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="3">
        <operation_history call="56" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 13:02:54 2026" exec-time="3003ms" queue-time="0ms"/>
        <operation_history call="64" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 13:02:55 2026" exec-time="8ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="29" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 13:00:18 2026" exec-time="80ms" queue-time="0ms"/>
        <operation_history call="30" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 13:00:18 2026" exec-time="101ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 13:00:11 2026" exec-time="670ms" queue-time="0ms"/>
        <operation_history call="27" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 13:00:12 2026" exec-time="41ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="62" task="probe" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 13:02:54 2026" exec-time="494ms" queue-time="0ms"/>
        <operation_history call="62" task="probe" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 13:02:54 2026" exec-time="494ms" queue-time="0ms"/>
        <operation_history call="63" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 13:02:54 2026" exec-time="555ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.180" origin="node02" status="success" delegate="node02" completed="2026-12-29 13:04:02Z"/>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.180" origin="node02" status="success" delegate="node02" completed="2026-12-29 13:00:27Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
