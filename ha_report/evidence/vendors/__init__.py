"""What is known of SAP, HANA, Oracle and Db2 instances.  Only clusters that have one load these modules."""
