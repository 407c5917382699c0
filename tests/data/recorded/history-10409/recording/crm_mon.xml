<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node03" id="3" with_quorum="true" mixed_version="false"/>
    <last_update time="Tue Dec 29 13:08:21 2026" origin="node02"/>
    <last_change time="Tue Dec 29 13:07:07 2026" user="hacluster" client="hacluster" origin="node02"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="3" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" maintenance="false" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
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
        <node name="node03" id="3" cached="true"/>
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
    <node name="node03">
      <attribute name="master-db" value="5"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node01">
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="25" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:05:11 2026" exec-time="117ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Tue Dec 29 13:05:11 2026" exec-time="126ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="30" task="promote" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:06:01 2026" exec-time="136ms" queue-time="0ms"/>
        <operation_history call="31" task="monitor" rc="8" rc_text="Promoted" interval="4000ms" last-rc-change="Tue Dec 29 13:06:02 2026" exec-time="33ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node03">
      <resource_history id="shop" orphan="false" migration-threshold="1">
        <operation_history call="29" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:04:04 2026" exec-time="3592ms" queue-time="0ms"/>
        <operation_history call="30" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 13:04:04 2026" exec-time="9ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="27" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:03:59 2026" exec-time="961ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 13:04:00 2026" exec-time="564ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="41" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:06:08 2026" exec-time="660ms" queue-time="0ms"/>
        <operation_history call="42" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 13:06:09 2026" exec-time="27ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="23" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:05:14 2026" exec-time="664ms" queue-time="1ms"/>
        <operation_history call="24" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 13:05:15 2026" exec-time="38ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="2">
        <operation_history call="32" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 13:07:08 2026" exec-time="573ms" queue-time="0ms"/>
        <operation_history call="33" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 13:07:08 2026" exec-time="74ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.210" origin="node03" status="success" delegate="node01" completed="2026-12-29 13:05:11.023277Z"/>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.210" origin="node03" status="success" delegate="node02" completed="2026-12-29 13:03:59.187276Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
