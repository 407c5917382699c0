<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-28 08:33:20Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Mon Dec 28 08:33:21 2026"/>
    <last_change time="Mon Dec 28 08:31:43 2026" user="hacluster" client="crmd" origin="node02"/>
    <nodes_configured number="4"/>
    <resources_configured number="9" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
    <node name="node03" id="3" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="0" type="member"/>
    <node name="remote01" id="remote01" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="4" type="remote"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="remote01" id="remote01" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <resource id="remote01" resource_agent="ocf:pacemaker:remote" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
  </resources>
  <node_attributes>
    <node name="node01">
      <attribute name="master-db" value="5"/>
    </node>
    <node name="node02">
      <attribute name="master-db" value="10"/>
    </node>
    <node name="remote01">
      <attribute name="master-db" value="5"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node02">
      <resource_history id="remote01" orphan="false" migration-threshold="1000000">
        <operation_history call="4" task="stop" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:32:29 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="30" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:32:35 2026" exec-time="62ms" queue-time="0ms"/>
        <operation_history call="31" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Mon Dec 28 08:32:35 2026" exec-time="92ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="33" task="promote" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:32:44 2026" exec-time="110ms" queue-time="0ms"/>
        <operation_history call="34" task="monitor" rc="8" rc_text="promoted" interval="4000ms" last-rc-change="Mon Dec 28 08:32:44 2026" exec-time="43ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="remote01" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:32:35 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="3" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 08:32:41 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="29" task="stop" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:32:23 2026" exec-time="3ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="32" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:32:42 2026" exec-time="651ms" queue-time="0ms"/>
        <operation_history call="33" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 08:32:43 2026" exec-time="25ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="remote01">
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="62" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:32:36 2026" exec-time="383ms" queue-time="0ms"/>
        <operation_history call="63" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 08:32:37 2026" exec-time="255ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="66" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:32:40 2026" exec-time="2695ms" queue-time="0ms"/>
        <operation_history call="67" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 08:32:40 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="3">
        <operation_history call="70" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:32:41 2026" exec-time="569ms" queue-time="0ms"/>
        <operation_history call="71" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 08:32:41 2026" exec-time="18ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="75" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:32:43 2026" exec-time="771ms" queue-time="0ms"/>
        <operation_history call="83" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 08:32:44 2026" exec-time="26ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node03" client="pacemaker-fenced.101" origin="node01" status="success" delegate="node02" completed="2026-12-28 08:32:05Z"/>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.184" origin="node03" status="success" delegate="node03" completed="2026-12-28 08:31:38Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
