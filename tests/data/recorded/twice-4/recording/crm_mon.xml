<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-27 15:01:50Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node03" id="3" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 15:01:51 2026"/>
    <last_change time="Sun Dec 27 15:01:40 2026" user="root" client="crm_resource" origin="node01"/>
    <nodes_configured number="4"/>
    <resources_configured number="9" disabled="2" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
    <node name="node03" id="3" online="true" standby="true" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="0" type="member"/>
    <node name="remote01" id="remote01" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="2" type="remote"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" managed="true" disabled="true">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="shop" resource_agent="systemd:shop" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="remote01" id="remote01" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <resource id="remote01" resource_agent="ocf:pacemaker:remote" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
  </resources>
  <node_attributes>
    <node name="node01">
      <attribute name="master-db" value="5"/>
    </node>
    <node name="node02">
      <attribute name="master-db" value="10"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node03">
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="32" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 15:00:51 2026" exec-time="2246ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2">
        <operation_history call="37" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 15:00:55 2026" exec-time="344ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="34" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 15:00:51 2026" exec-time="53ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="2">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 15:01:28 2026" exec-time="560ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 15:01:29 2026" exec-time="16ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="remote01" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 15:01:15 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="3" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 15:01:16 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2">
        <operation_history call="29" task="promote" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 15:01:17 2026" exec-time="70ms" queue-time="0ms"/>
        <operation_history call="30" task="monitor" rc="8" rc_text="promoted" interval="4000ms" last-rc-change="Sun Dec 27 15:01:17 2026" exec-time="17ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="10" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 15:00:40 2026" exec-time="136ms" queue-time="0ms"/>
        <operation_history call="11" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sun Dec 27 15:00:40 2026" exec-time="421ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="remote01">
      <resource_history id="batch" orphan="false" migration-threshold="2">
        <operation_history call="40" task="probe" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 15:01:16 2026" exec-time="8ms" queue-time="3ms"/>
        <operation_history call="40" task="probe" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 15:01:16 2026" exec-time="8ms" queue-time="3ms"/>
        <operation_history call="41" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 15:01:16 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2">
        <operation_history call="43" task="probe" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 15:01:16 2026" exec-time="6ms" queue-time="0ms"/>
        <operation_history call="43" task="probe" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 15:01:16 2026" exec-time="6ms" queue-time="0ms"/>
        <operation_history call="44" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 15:01:16 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.181" origin="node03" status="success" delegate="node02" completed="2026-12-27 15:01:15Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
