<cib epoch="5" num_updates="1" admin_epoch="0" validate-with="pacemaker-3.7" have-quorum="1" dc-uuid="1">
<configuration><crm_config/><nodes><node id="1" uname="node01"/></nodes><resources>
<primitive id="shop" class="ocf" provider="heartbeat" type="pgsql">
<instance_attributes id="a"><nvpair id="b" name="repuser" value="copier"/></instance_attributes>
<operations><op id="m" name="monitor" interval="10s"/></operations></primitive>
</resources><constraints/></configuration></cib>
