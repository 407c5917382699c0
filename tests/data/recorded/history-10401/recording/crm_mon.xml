<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-29 12:58:45Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Tue Dec 29 12:58:46 2026"/>
    <last_change time="Tue Dec 29 12:58:22 2026" user="hacluster" client="crmd" origin="node02"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="3" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_attributes>
    <node name="node01">
      <attribute name="master-db" value="10"/>
    </node>
    <node name="node02">
      <attribute name="master-db" value="5"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node02">
      <resource_history id="batch" orphan="false" migration-threshold="2">
        <operation_history call="25" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:55:21 2026" exec-time="555ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 12:55:21 2026" exec-time="24ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="28" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:56:15 2026" exec-time="60ms" queue-time="0ms"/>
        <operation_history call="29" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 12:56:15 2026" exec-time="76ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1">
        <operation_history call="44" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 12:57:27 2026" exec-time="306ms" queue-time="0ms"/>
        <operation_history call="46" task="stop" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:57:28 2026" exec-time="340ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="56" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:58:25 2026" exec-time="617ms" queue-time="0ms"/>
        <operation_history call="57" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 12:58:25 2026" exec-time="25ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="vip" orphan="false" migration-threshold="1">
        <operation_history call="40" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:57:28 2026" exec-time="312ms" queue-time="0ms"/>
        <operation_history call="41" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 12:57:28 2026" exec-time="159ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="45" task="promote" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:58:19 2026" exec-time="148ms" queue-time="0ms"/>
        <operation_history call="46" task="monitor" rc="8" rc_text="promoted" interval="4000ms" last-rc-change="Tue Dec 29 12:58:19 2026" exec-time="28ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="3">
        <operation_history call="42" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:57:31 2026" exec-time="2377ms" queue-time="0ms"/>
        <operation_history call="43" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 12:57:31 2026" exec-time="7ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.137" origin="node02" status="success" delegate="node02" completed="2026-12-29 12:56:19Z"/>
    <fence_event action="reboot" target="node02" client="pacemaker-fenced.193" origin="node01" status="success" delegate="node01" completed="2026-12-29 12:54:58Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
