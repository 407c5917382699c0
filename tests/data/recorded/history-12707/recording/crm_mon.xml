<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-31 03:27:47Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Thu Dec 31 03:27:48 2026"/>
    <last_change time="Thu Dec 31 03:27:24 2026" user="hacluster" client="crmd" origin="node01"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="3" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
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
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="30" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:22:53 2026" exec-time="634ms" queue-time="0ms"/>
        <operation_history call="33" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Thu Dec 31 03:22:53 2026" exec-time="22ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="14" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:22:52 2026" exec-time="156ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Thu Dec 31 03:22:52 2026" exec-time="158ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="48" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:23:19 2026" exec-time="128ms" queue-time="0ms"/>
        <operation_history call="49" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Thu Dec 31 03:23:20 2026" exec-time="147ms" queue-time="0ms"/>
        <operation_history call="55" task="stop" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:25:47 2026" exec-time="173ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="3">
        <operation_history call="70" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:27:25 2026" exec-time="32ms" queue-time="0ms"/>
        <operation_history call="70" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:27:25 2026" exec-time="32ms" queue-time="0ms"/>
        <operation_history call="71" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Thu Dec 31 03:27:25 2026" exec-time="36ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="25" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:25:47 2026" exec-time="211ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Thu Dec 31 03:25:47 2026" exec-time="118ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1">
        <operation_history call="27" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:25:50 2026" exec-time="2269ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Thu Dec 31 03:25:50 2026" exec-time="2ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="23" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:24:39 2026" exec-time="563ms" queue-time="0ms"/>
        <operation_history call="24" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Thu Dec 31 03:24:40 2026" exec-time="34ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.198" origin="node01" status="success" delegate="node01" completed="2026-12-31 03:24:34Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
