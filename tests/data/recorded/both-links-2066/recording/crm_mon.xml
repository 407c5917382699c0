<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Mon Dec 28 08:35:39 2026" origin="node02"/>
    <last_change time="Mon Dec 28 08:34:55 2026" user="root" client="root" origin="node01"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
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
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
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
    <node name="node03">
      <attribute name="master-db" value="5"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node03">
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="24" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:34:55 2026" exec-time="1209ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 08:34:56 2026" exec-time="783ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="3">
        <operation_history call="26" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:35:01 2026" exec-time="3580ms" queue-time="0ms"/>
        <operation_history call="27" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 08:35:01 2026" exec-time="6ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="23" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:34:49 2026" exec-time="887ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 08:35:01 2026" exec-time="77ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="31" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 08:34:41 2026" exec-time="577ms" queue-time="0ms"/>
        <operation_history call="39" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:34:54 2026" exec-time="973ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="3">
        <operation_history call="33" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 08:34:46 2026" exec-time="4ms" queue-time="0ms"/>
        <operation_history call="37" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:34:54 2026" exec-time="3626ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1">
        <operation_history call="18" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:33:52 2026" exec-time="807ms" queue-time="0ms"/>
        <operation_history call="24" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 08:33:53 2026" exec-time="109ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="34" task="promote" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:34:46 2026" exec-time="569ms" queue-time="0ms"/>
        <operation_history call="35" task="monitor" rc="8" rc_text="Promoted" interval="4000ms" last-rc-change="Mon Dec 28 08:34:49 2026" exec-time="91ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="25" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:33:53 2026" exec-time="824ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 08:33:55 2026" exec-time="74ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="18" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:33:52 2026" exec-time="474ms" queue-time="0ms"/>
        <operation_history call="19" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Mon Dec 28 08:33:52 2026" exec-time="587ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node03" client="pacemaker-controld.230" origin="node01" status="success" delegate="node01" completed="2026-12-28 08:34:40.998547Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
