<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Tue Dec 29 16:15:16 2026" origin="node01"/>
    <last_change time="Tue Dec 29 16:14:58 2026" user="root" client="root" origin="node02"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="5" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" maintenance="false" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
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
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="24" task="promote" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 16:14:35 2026" exec-time="172ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="8" rc_text="Promoted" interval="4000ms" last-rc-change="Tue Dec 29 16:14:36 2026" exec-time="41ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="27" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 16:13:29 2026" exec-time="675ms" queue-time="0ms"/>
        <operation_history call="34" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 16:14:35 2026" exec-time="38ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="32" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 16:14:34 2026" exec-time="595ms" queue-time="0ms"/>
        <operation_history call="33" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 16:14:34 2026" exec-time="36ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="2">
        <operation_history call="16" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 16:13:29 2026" exec-time="3468ms" queue-time="0ms"/>
        <operation_history call="17" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 16:13:29 2026" exec-time="5ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="30" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 16:14:19 2026" exec-time="145ms" queue-time="0ms"/>
        <operation_history call="31" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Tue Dec 29 16:14:20 2026" exec-time="88ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="14" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 16:13:24 2026" exec-time="614ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 16:13:25 2026" exec-time="465ms" queue-time="1ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-fenced.112" origin="node02" status="success" delegate="node02" completed="2026-12-29 16:14:31.359344Z"/>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.218" origin="node01" status="success" delegate="node01" completed="2026-12-29 16:13:15.171344Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
