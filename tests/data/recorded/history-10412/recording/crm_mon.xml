<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Tue Dec 29 13:04:55 2026" origin="node02"/>
    <last_change time="Tue Dec 29 13:03:55 2026" user="hacluster" client="hacluster" origin="node02"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="3" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" maintenance="false" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </clone>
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
    <node name="node02">
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="40" task="promote" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:01:34 2026" exec-time="142ms" queue-time="0ms"/>
        <operation_history call="41" task="monitor" rc="8" rc_text="Promoted" interval="4000ms" last-rc-change="Tue Dec 29 13:01:34 2026" exec-time="21ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="42" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:02:34 2026" exec-time="188ms" queue-time="0ms"/>
        <operation_history call="43" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Tue Dec 29 13:02:34 2026" exec-time="119ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1">
        <operation_history call="45" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 13:02:36 2026" exec-time="847ms" queue-time="0ms"/>
        <operation_history call="49" task="stop" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:02:45 2026" exec-time="789ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="71" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:03:56 2026" exec-time="568ms" queue-time="0ms"/>
        <operation_history call="72" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 13:03:56 2026" exec-time="26ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="vip" orphan="false" migration-threshold="1">
        <operation_history call="14" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:02:46 2026" exec-time="1477ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 13:02:48 2026" exec-time="746ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="2">
        <operation_history call="16" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:02:52 2026" exec-time="3374ms" queue-time="0ms"/>
        <operation_history call="17" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 13:02:52 2026" exec-time="6ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="27" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:02:52 2026" exec-time="689ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 13:02:53 2026" exec-time="44ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="37" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 13:03:54 2026" exec-time="106ms" queue-time="0ms"/>
        <operation_history call="39" task="stop" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:03:55 2026" exec-time="369ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.167" origin="node02" status="success" delegate="node02" completed="2026-12-29 13:02:34.243276Z"/>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.228" origin="node01" status="success" delegate="node01" completed="2026-12-29 12:59:12.223274Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
