<?xml version="1.0"?>
<!DOCTYPE suppressions PUBLIC "-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN" "https://checkstyle.org/dtds/suppressions_1_2.dtd">
<!-- Known violations in tests, by rule and file. Remove entries as they are fixed; add none. -->
<suppressions>
  <suppress checks="MethodLength" files="(?x)/src/test/java/io/rvi/(
    bench/check/CheckerTest)\.java$"/>
  <suppress checks="MissingJavadocMethod" files="(?x)/src/test/java/io/rvi/(
    bench/cli/TakenPorts | bench/experiment/FlawedBackends)\.java$"/>
  <suppress checks="MissingJavadocType" files="(?x)/src/test/java/io/rvi/(
    ArchitectureTest | bench/ArchitectureTest | bench/campaign/FaultTrialTest |
    bench/check/(CheckerTest | HistoryTest) | bench/cli/(CliTest | PredictCommandTest) |
    bench/config/RunConfigReaderTest | bench/experiment/(CrashTrialTest | LoadConditionsTest | LossTrialTest |
    OutageTimingTest | PlanTest | ProcessorTableTest | RunnerTest) | bench/jmh/(
    OpenLoopLatencyTest) | bench/lab/(LabTest | LeftoversTest | LoopVolumeTest | ThreadTimesTest |
    WiredClusterTest) | bench/lab/fault/FaultScheduleTest | bench/lab/link/(DelayTest | HeldDelayTest | LinkTest) |
    bench/load/(CalibratorTest | ClosedLoopTest | IntervalLogTest | OpenLoopTest | OutageTest | TailTest) |
    bench/load/floor/FloorTest | bench/model/ModelTest | bench/report/(BundleComparisonTest | DecisionMarkdownTest |
    DecisionTextTest | ExportTest | LatencyVerdictsTest | OperationTimesTest | RawCheckTest | RederivationTest |
    ReportFilesTest | RunJsonTest) | bench/result/(BundleIndexTest | BundleKillTest | BundleSchemasTest | BundleTest |
    FigureFilesTest) | bench/stats/StatsTest | contract/LogContract | isr/IsrParityTest | isr/batch/BatchBytesTest |
    isr/client/(AppendQueueTest | InboxTest) | isr/command/(DumpLogCommandTest | SimulateCommandTest) |
    isr/coordination/CoordinationTest | isr/log/(DeparturesTest | FlushTest | PartitionLogTest | StorageDirectoryTest |
    WatchedDiskTest) | isr/node/(FreshBatchesTest | HostedReplicaTest | IsrNodeTest) | isr/protocol/(AssignmentTest |
    CatchUpPaceTest | ControllerTest | ElectionTest | EpochHistoryTest | FollowerTest | LagDetectorTest | LeaderTest |
    ProducerStateTest | TopicCreationTest) | isr/sim/(SchedulesTest | SimulationTest) | isr/wire/(FrameTest |
    HostNamesTest | OutboundRecordsTest | TransportTest) | memory/(MemoryInSyncContractTest |
    MemoryMajorityContractTest) | raft/(ArchitectureTest | RaftContractTest | ReadmeTest) | raft/client/(MailboxTest |
    SentBatchTest) | raft/config/(ElectionTimeoutsTest | RaftParityTest | RatisPropertiesTest) |
    raft/machine/(OffsetIndexTest | PlacementTest | ProducerTableTest) | raft/node/(DirectoryLockTest | EndingTest |
    FailedGroupsTest | GroupCloserTest | GroupWatchTest | HandOverTest) | spi/(EndpointTest | SettingTypeTest |
    SettingsTest | StallDetectorTest))\.java$"/>
  <suppress checks="ParameterNumber" files="(?x)/src/test/java/io/rvi/(
    bench/model/ModelTest)\.java$"/>
  <suppress checks="RedundantModifier" files="(?x)/src/test/java/io/rvi/(
    raft/transport/PacedAppenderTest)\.java$"/>
</suppressions>
