using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Coordinates;
using Praetor.Model.Events;
using Praetor.Model.Keyrings;
using Praetor.Model.Kv;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Sessions;
using Praetor.Model.Transactions;

namespace Praetor.Model.Rpc;

/// <summary>The catalogue of what servers answer: names, requests and replies are Consul's, except where it says otherwise.</summary>
public static class ServerMethods
{
    // Filled by the fields below in their order, so it stands before them.
    private static readonly List<RpcMethod> Declared = [];

    /// <summary>Whether the server is there.</summary>
    public static readonly RpcMethod<EmptyRequest, EmptyReply> StatusPing = Record<EmptyRequest, EmptyReply>(
        "Status.Ping"
    );

    /// <summary>The leader's address, or nothing.</summary>
    public static readonly RpcMethod<DCSpecificRequest, string> StatusLeader = Declare<DCSpecificRequest, string>(
        "Status.Leader",
        WireCodecs.Text
    );

    /// <summary>The addresses of all servers that vote or follow.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IReadOnlyList<string>?> StatusPeers = Declare<
        DCSpecificRequest,
        IReadOnlyList<string>?
    >("Status.Peers", WireCodecs.List(WireCodecs.Text));

    /// <summary>How far the server has come with the log.</summary>
    public static readonly RpcMethod<EmptyRequest, RaftStatsReply> StatusRaftStats = Record<
        EmptyRequest,
        RaftStatsReply
    >("Status.RaftStats");

    /// <summary>Puts a node, and with it an instance and checks, into the catalog.</summary>
    public static readonly RpcMethod<RegisterRequest, EmptyReply> CatalogRegister = Record<RegisterRequest, EmptyReply>(
        "Catalog.Register"
    );

    /// <summary>Takes an instance, a check or a node out of the catalog.</summary>
    public static readonly RpcMethod<DeregisterRequest, EmptyReply> CatalogDeregister = Record<
        DeregisterRequest,
        EmptyReply
    >("Catalog.Deregister");

    /// <summary>The names of all datacenters, the nearest first.</summary>
    public static readonly RpcMethod<DatacentersRequest, IReadOnlyList<string>?> CatalogListDatacenters = Declare<
        DatacentersRequest,
        IReadOnlyList<string>?
    >("Catalog.ListDatacenters", WireCodecs.List(WireCodecs.Text));

    /// <summary>All nodes.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedNodes> CatalogListNodes = Record<
        DCSpecificRequest,
        IndexedNodes
    >("Catalog.ListNodes");

    /// <summary>All services with their tags.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedServices> CatalogListServices = Record<
        DCSpecificRequest,
        IndexedServices
    >("Catalog.ListServices");

    /// <summary>The names of all services.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedServiceList> CatalogServiceList = Record<
        DCSpecificRequest,
        IndexedServiceList
    >("Catalog.ServiceList");

    /// <summary>The instances of a service.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, IndexedServiceNodes> CatalogServiceNodes = Record<
        ServiceSpecificRequest,
        IndexedServiceNodes
    >("Catalog.ServiceNodes");

    /// <summary>The instances on a node, by ID.</summary>
    public static readonly RpcMethod<NodeSpecificRequest, IndexedNodeServices> CatalogNodeServices = Record<
        NodeSpecificRequest,
        IndexedNodeServices
    >("Catalog.NodeServices");

    /// <summary>The instances on a node.</summary>
    public static readonly RpcMethod<NodeSpecificRequest, IndexedNodeServiceList> CatalogNodeServiceList = Record<
        NodeSpecificRequest,
        IndexedNodeServiceList
    >("Catalog.NodeServiceList");

    /// <summary>What a gateway serves.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, IndexedGatewayServices> CatalogGatewayServices = Record<
        ServiceSpecificRequest,
        IndexedGatewayServices
    >("Catalog.GatewayServices");

    /// <summary>All nodes with their services and checks.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedNodeDump> InternalNodeDump = Record<
        DCSpecificRequest,
        IndexedNodeDump
    >("Internal.NodeDump");

    /// <summary>One node with its services and checks.</summary>
    public static readonly RpcMethod<NodeSpecificRequest, IndexedNodeDump> InternalNodeInfo = Record<
        NodeSpecificRequest,
        IndexedNodeDump
    >("Internal.NodeInfo");

    /// <summary>The instances of all services.</summary>
    public static readonly RpcMethod<ServiceDumpRequest, ServiceDump> InternalServiceDump = Record<
        ServiceDumpRequest,
        ServiceDump
    >("Internal.ServiceDump");

    /// <summary>The instances of the services behind a gateway.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, GatewayServiceDump> InternalGatewayServiceDump = Record<
        ServiceSpecificRequest,
        GatewayServiceDump
    >("Internal.GatewayServiceDump");

    /// <summary>The numbers of nodes, instances and checks by status.</summary>
    public static readonly RpcMethod<DCSpecificRequest, CatalogOverview> InternalCatalogOverview = Record<
        DCSpecificRequest,
        CatalogOverview
    >("Internal.CatalogOverview");

    /// <summary>Where the traffic for a service goes.</summary>
    public static readonly RpcMethod<DiscoveryChainRequest, DiscoveryChainReply> DiscoveryChainGet = Record<
        DiscoveryChainRequest,
        DiscoveryChainReply
    >("DiscoveryChain.Get");

    /// <summary>The root certificates of the mesh.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedCARoots> ConnectCARoots = Record<
        DCSpecificRequest,
        IndexedCARoots
    >("ConnectCA.Roots");

    /// <summary>The virtual address of a service, or nothing.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, string> CatalogVirtualIPForService = Declare<
        ServiceSpecificRequest,
        string
    >("Catalog.VirtualIPForService", WireCodecs.Text);

    /// <summary>The instances of a service with their checks.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, IndexedCheckServiceNodes> HealthServiceNodes = Record<
        ServiceSpecificRequest,
        IndexedCheckServiceNodes
    >("Health.ServiceNodes");

    /// <summary>The checks of a node.</summary>
    public static readonly RpcMethod<NodeSpecificRequest, IndexedHealthChecks> HealthNodeChecks = Record<
        NodeSpecificRequest,
        IndexedHealthChecks
    >("Health.NodeChecks");

    /// <summary>The checks of a service.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, IndexedHealthChecks> HealthServiceChecks = Record<
        ServiceSpecificRequest,
        IndexedHealthChecks
    >("Health.ServiceChecks");

    /// <summary>The checks in a state.</summary>
    public static readonly RpcMethod<ChecksInStateRequest, IndexedHealthChecks> HealthChecksInState = Record<
        ChecksInStateRequest,
        IndexedHealthChecks
    >("Health.ChecksInState");

    /// <summary>Changes the key/value store; says whether a condition held.</summary>
    public static readonly RpcMethod<KvsRequest, bool> KvsApply = Declare<KvsRequest, bool>(
        "KVS.Apply",
        WireCodecs.Flag
    );

    /// <summary>One key.</summary>
    public static readonly RpcMethod<KeyRequest, IndexedDirEntries> KvsGet = Record<KeyRequest, IndexedDirEntries>(
        "KVS.Get"
    );

    /// <summary>All keys with a prefix, with their values.</summary>
    public static readonly RpcMethod<KeyRequest, IndexedDirEntries> KvsList = Record<KeyRequest, IndexedDirEntries>(
        "KVS.List"
    );

    /// <summary>The names of all keys with a prefix.</summary>
    public static readonly RpcMethod<KeyListRequest, IndexedKeyList> KvsListKeys = Record<
        KeyListRequest,
        IndexedKeyList
    >("KVS.ListKeys");

    /// <summary>Makes or ends a session; gives its ID.</summary>
    public static readonly RpcMethod<SessionRequest, string> SessionApply = Declare<SessionRequest, string>(
        "Session.Apply",
        WireCodecs.Text
    );

    /// <summary>One session.</summary>
    public static readonly RpcMethod<SessionSpecificRequest, IndexedSessions> SessionGet = Record<
        SessionSpecificRequest,
        IndexedSessions
    >("Session.Get");

    /// <summary>All sessions.</summary>
    public static readonly RpcMethod<SessionSpecificRequest, IndexedSessions> SessionList = Record<
        SessionSpecificRequest,
        IndexedSessions
    >("Session.List");

    /// <summary>The sessions of a node.</summary>
    public static readonly RpcMethod<NodeSpecificRequest, IndexedSessions> SessionNodeSessions = Record<
        NodeSpecificRequest,
        IndexedSessions
    >("Session.NodeSessions");

    /// <summary>Starts a session's time again.</summary>
    public static readonly RpcMethod<SessionSpecificRequest, IndexedSessions> SessionRenew = Record<
        SessionSpecificRequest,
        IndexedSessions
    >("Session.Renew");

    /// <summary>Does all of several operations or none.</summary>
    public static readonly RpcMethod<TxnRequest, TxnResponse> TxnApply = Record<TxnRequest, TxnResponse>("Txn.Apply");

    /// <summary>Does several reads in one go.</summary>
    public static readonly RpcMethod<TxnReadRequest, TxnReadResponse> TxnRead = Record<TxnReadRequest, TxnReadResponse>(
        "Txn.Read"
    );

    /// <summary>Creates, changes or deletes a prepared query; gives its ID.</summary>
    public static readonly RpcMethod<PreparedQueryRequest, string> PreparedQueryApply = Declare<
        PreparedQueryRequest,
        string
    >("PreparedQuery.Apply", WireCodecs.Text);

    /// <summary>The definition of a prepared query.</summary>
    public static readonly RpcMethod<PreparedQuerySpecificRequest, IndexedPreparedQueries> PreparedQueryGet = Record<
        PreparedQuerySpecificRequest,
        IndexedPreparedQueries
    >("PreparedQuery.Get");

    /// <summary>The definitions of all prepared queries.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedPreparedQueries> PreparedQueryList = Record<
        DCSpecificRequest,
        IndexedPreparedQueries
    >("PreparedQuery.List");

    /// <summary>Executes a prepared query, in other datacenters too if it finds nothing here.</summary>
    public static readonly RpcMethod<PreparedQueryExecuteRequest, PreparedQueryExecuteResponse> PreparedQueryExecute =
        Record<PreparedQueryExecuteRequest, PreparedQueryExecuteResponse>("PreparedQuery.Execute");

    /// <summary>Executes a prepared query of another datacenter in this one only.</summary>
    public static readonly RpcMethod<
        PreparedQueryExecuteRemoteRequest,
        PreparedQueryExecuteResponse
    > PreparedQueryExecuteRemote = Record<PreparedQueryExecuteRemoteRequest, PreparedQueryExecuteResponse>(
        "PreparedQuery.ExecuteRemote"
    );

    /// <summary>A prepared query as it would be executed for a name.</summary>
    public static readonly RpcMethod<PreparedQueryExecuteRequest, PreparedQueryExplainResponse> PreparedQueryExplain =
        Record<PreparedQueryExecuteRequest, PreparedQueryExplainResponse>("PreparedQuery.Explain");

    /// <summary>Writes a configuration entry; says whether a condition held.</summary>
    public static readonly RpcMethod<ConfigEntryRequest, bool> ConfigEntryApply = Declare<ConfigEntryRequest, bool>(
        "ConfigEntry.Apply",
        WireCodecs.Flag
    );

    /// <summary>Deletes a configuration entry.</summary>
    public static readonly RpcMethod<ConfigEntryRequest, ConfigEntryDeleteResponse> ConfigEntryDelete = Record<
        ConfigEntryRequest,
        ConfigEntryDeleteResponse
    >("ConfigEntry.Delete");

    /// <summary>One configuration entry.</summary>
    public static readonly RpcMethod<ConfigEntryQuery, ConfigEntryResponse> ConfigEntryGet = Declare<
        ConfigEntryQuery,
        ConfigEntryResponse
    >("ConfigEntry.Get", ConfigEntryCodecs.One);

    /// <summary>The configuration entries of a kind.</summary>
    public static readonly RpcMethod<ConfigEntryQuery, IndexedConfigEntries> ConfigEntryList = Declare<
        ConfigEntryQuery,
        IndexedConfigEntries
    >("ConfigEntry.List", ConfigEntryCodecs.OfKind);

    /// <summary>The configuration entries of several kinds.</summary>
    public static readonly RpcMethod<ConfigEntryListAllRequest, IndexedGenericConfigEntries> ConfigEntryListAll =
        Declare<ConfigEntryListAllRequest, IndexedGenericConfigEntries>(
            "ConfigEntry.ListAll",
            ConfigEntryCodecs.OfKinds
        );

    /// <summary>What configuration entries say about a service's proxy.</summary>
    public static readonly RpcMethod<ServiceConfigRequest, ServiceConfigResponse> ConfigEntryResolveServiceConfig =
        Declare<ServiceConfigRequest, ServiceConfigResponse>(
            "ConfigEntry.ResolveServiceConfig",
            ConfigEntryCodecs.Wrapped<ServiceConfigResponse>()
        );

    /// <summary>Updates a node's network coordinate.</summary>
    public static readonly RpcMethod<CoordinateUpdateRequest, EmptyReply> CoordinateUpdate = Record<
        CoordinateUpdateRequest,
        EmptyReply
    >("Coordinate.Update");

    /// <summary>Where the servers of all datacenters are.</summary>
    public static readonly RpcMethod<EmptyRequest, IReadOnlyList<DatacenterMap>?> CoordinateListDatacenters = Declare<
        EmptyRequest,
        IReadOnlyList<DatacenterMap>?
    >("Coordinate.ListDatacenters", WireCodecs.List(WireCodecs.Record<DatacenterMap>()));

    /// <summary>Where all nodes are.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedCoordinates> CoordinateListNodes = Record<
        DCSpecificRequest,
        IndexedCoordinates
    >("Coordinate.ListNodes");

    /// <summary>Where a node is.</summary>
    public static readonly RpcMethod<NodeSpecificRequest, IndexedCoordinates> CoordinateNode = Record<
        NodeSpecificRequest,
        IndexedCoordinates
    >("Coordinate.Node");

    /// <summary>Broadcasts a user event to all agents of a datacenter.</summary>
    public static readonly RpcMethod<EventFireRequest, EventFireResponse> InternalEventFire = Record<
        EventFireRequest,
        EventFireResponse
    >("Internal.EventFire");

    /// <summary>Has all members of all pools do something with their gossip keys.</summary>
    public static readonly RpcMethod<KeyringRequest, KeyringResponses> InternalKeyringOperation = Record<
        KeyringRequest,
        KeyringResponses
    >("Internal.KeyringOperation");

    /// <summary>The servers of the Raft group.</summary>
    public static readonly RpcMethod<DCSpecificRequest, RaftConfiguration> OperatorRaftGetConfiguration = Record<
        DCSpecificRequest,
        RaftConfiguration
    >("Operator.RaftGetConfiguration");

    /// <summary>Removes the server with an ID from the Raft group.</summary>
    public static readonly RpcMethod<RaftPeerRequest, EmptyReply> OperatorRaftRemovePeerByID = Record<
        RaftPeerRequest,
        EmptyReply
    >("Operator.RaftRemovePeerByID");

    /// <summary>Removes the server with an address from the Raft group.</summary>
    public static readonly RpcMethod<RaftPeerRequest, EmptyReply> OperatorRaftRemovePeerByAddress = Record<
        RaftPeerRequest,
        EmptyReply
    >("Operator.RaftRemovePeerByAddress");

    /// <summary>
    /// Gives the leadership to another server. Servers call each other by gRPC for it, as Consul's do: the name is that of Praetor.
    /// </summary>
    public static readonly RpcMethod<RaftPeerRequest, EmptyReply> OperatorTransferLeader = Record<
        RaftPeerRequest,
        EmptyReply
    >("Operator.TransferLeader");

    /// <summary>The configuration of autopilot.</summary>
    public static readonly RpcMethod<DCSpecificRequest, AutopilotConfig> OperatorAutopilotGetConfiguration = Record<
        DCSpecificRequest,
        AutopilotConfig
    >("Operator.AutopilotGetConfiguration");

    /// <summary>Changes the configuration of autopilot; says whether a condition held.</summary>
    public static readonly RpcMethod<AutopilotSetConfigRequest, bool> OperatorAutopilotSetConfiguration = Declare<
        AutopilotSetConfigRequest,
        bool
    >("Operator.AutopilotSetConfiguration", WireCodecs.Flag);

    /// <summary>The health of the servers.</summary>
    public static readonly RpcMethod<DCSpecificRequest, ServerHealthReply> OperatorServerHealth = Record<
        DCSpecificRequest,
        ServerHealthReply
    >("Operator.ServerHealth");

    /// <summary>Everything that autopilot knows of the servers.</summary>
    public static readonly RpcMethod<DCSpecificRequest, AutopilotState> OperatorAutopilotState = Record<
        DCSpecificRequest,
        AutopilotState
    >("Operator.AutopilotState");

    /// <summary>How many services and nodes there are.</summary>
    public static readonly RpcMethod<UsageRequest, UsageReply> OperatorUsage = Record<UsageRequest, UsageReply>(
        "Operator.Usage"
    );

    /// <summary>Creates the first management token.</summary>
    public static readonly RpcMethod<AclBootstrapRequest, AclToken> AclBootstrapTokens = Record<
        AclBootstrapRequest,
        AclToken
    >("ACL.BootstrapTokens");

    /// <summary>One token, by accessor or by secret.</summary>
    public static readonly RpcMethod<AclTokenReadRequest, AclTokenReply> AclTokenRead = Record<
        AclTokenReadRequest,
        AclTokenReply
    >("ACL.TokenRead");

    /// <summary>Creates or changes a token.</summary>
    public static readonly RpcMethod<AclTokenSetRequest, AclToken> AclTokenSet = Record<AclTokenSetRequest, AclToken>(
        "ACL.TokenSet"
    );

    /// <summary>Creates a token with the rights of another.</summary>
    public static readonly RpcMethod<AclTokenSetRequest, AclToken> AclTokenClone = Record<AclTokenSetRequest, AclToken>(
        "ACL.TokenClone"
    );

    /// <summary>Deletes a token; the reply is its accessor.</summary>
    public static readonly RpcMethod<AclTokenDeleteRequest, string> AclTokenDelete = Declare<
        AclTokenDeleteRequest,
        string
    >("ACL.TokenDelete", WireCodecs.Text);

    /// <summary>Tokens in the order of their secrets.</summary>
    public static readonly RpcMethod<AclTokenListRequest, AclTokenListReply> AclTokenList = Record<
        AclTokenListRequest,
        AclTokenListReply
    >("ACL.TokenList");

    /// <summary>Those of some tokens that exist.</summary>
    public static readonly RpcMethod<AclTokenBatchRequest, AclTokenBatchReply> AclTokenBatchRead = Record<
        AclTokenBatchRequest,
        AclTokenBatchReply
    >("ACL.TokenBatchRead");

    /// <summary>One policy.</summary>
    public static readonly RpcMethod<AclPolicyReadRequest, AclPolicyReply> AclPolicyRead = Record<
        AclPolicyReadRequest,
        AclPolicyReply
    >("ACL.PolicyRead");

    /// <summary>Creates or changes a policy.</summary>
    public static readonly RpcMethod<AclPolicySetRequest, AclPolicy> AclPolicySet = Record<
        AclPolicySetRequest,
        AclPolicy
    >("ACL.PolicySet");

    /// <summary>Deletes a policy; the reply is its name.</summary>
    public static readonly RpcMethod<AclPolicyDeleteRequest, string> AclPolicyDelete = Declare<
        AclPolicyDeleteRequest,
        string
    >("ACL.PolicyDelete", WireCodecs.Text);

    /// <summary>All policies, without their rules.</summary>
    public static readonly RpcMethod<AclListRequest, AclPolicyListReply> AclPolicyList = Record<
        AclListRequest,
        AclPolicyListReply
    >("ACL.PolicyList");

    /// <summary>Those of some policies that exist.</summary>
    public static readonly RpcMethod<AclPolicyBatchRequest, AclPolicyBatchReply> AclPolicyBatchRead = Record<
        AclPolicyBatchRequest,
        AclPolicyBatchReply
    >("ACL.PolicyBatchRead");

    /// <summary>Policies of the caller's own token; needs no right.</summary>
    public static readonly RpcMethod<AclPolicyBatchRequest, AclPolicyBatchReply> AclPolicyResolve = Record<
        AclPolicyBatchRequest,
        AclPolicyBatchReply
    >("ACL.PolicyResolve");

    /// <summary>One role.</summary>
    public static readonly RpcMethod<AclRoleReadRequest, AclRoleReply> AclRoleRead = Record<
        AclRoleReadRequest,
        AclRoleReply
    >("ACL.RoleRead");

    /// <summary>Creates or changes a role.</summary>
    public static readonly RpcMethod<AclRoleSetRequest, AclRole> AclRoleSet = Record<AclRoleSetRequest, AclRole>(
        "ACL.RoleSet"
    );

    /// <summary>Deletes a role; the reply is its name.</summary>
    public static readonly RpcMethod<AclRoleDeleteRequest, string> AclRoleDelete = Declare<
        AclRoleDeleteRequest,
        string
    >("ACL.RoleDelete", WireCodecs.Text);

    /// <summary>All roles, or those of a policy.</summary>
    public static readonly RpcMethod<AclRoleListRequest, AclRoleListReply> AclRoleList = Record<
        AclRoleListRequest,
        AclRoleListReply
    >("ACL.RoleList");

    /// <summary>Those of some roles that exist.</summary>
    public static readonly RpcMethod<AclRoleBatchRequest, AclRoleListReply> AclRoleBatchRead = Record<
        AclRoleBatchRequest,
        AclRoleListReply
    >("ACL.RoleBatchRead");

    /// <summary>Roles of the caller's own token; needs no right.</summary>
    public static readonly RpcMethod<AclRoleBatchRequest, AclRoleListReply> AclRoleResolve = Record<
        AclRoleBatchRequest,
        AclRoleListReply
    >("ACL.RoleResolve");

    /// <summary>One binding rule.</summary>
    public static readonly RpcMethod<AclBindingRuleReadRequest, AclBindingRuleReply> AclBindingRuleRead = Record<
        AclBindingRuleReadRequest,
        AclBindingRuleReply
    >("ACL.BindingRuleRead");

    /// <summary>Creates or changes a binding rule.</summary>
    public static readonly RpcMethod<AclBindingRuleSetRequest, AclBindingRule> AclBindingRuleSet = Record<
        AclBindingRuleSetRequest,
        AclBindingRule
    >("ACL.BindingRuleSet");

    /// <summary>Deletes a binding rule.</summary>
    public static readonly RpcMethod<AclBindingRuleDeleteRequest, bool> AclBindingRuleDelete = Declare<
        AclBindingRuleDeleteRequest,
        bool
    >("ACL.BindingRuleDelete", WireCodecs.Flag);

    /// <summary>Binding rules in the order of their IDs.</summary>
    public static readonly RpcMethod<AclBindingRuleListRequest, AclBindingRuleListReply> AclBindingRuleList = Record<
        AclBindingRuleListRequest,
        AclBindingRuleListReply
    >("ACL.BindingRuleList");

    /// <summary>One auth method.</summary>
    public static readonly RpcMethod<AclAuthMethodReadRequest, AclAuthMethodReply> AclAuthMethodRead = Record<
        AclAuthMethodReadRequest,
        AclAuthMethodReply
    >("ACL.AuthMethodRead");

    /// <summary>Creates or changes an auth method.</summary>
    public static readonly RpcMethod<AclAuthMethodSetRequest, AclAuthMethod> AclAuthMethodSet = Record<
        AclAuthMethodSetRequest,
        AclAuthMethod
    >("ACL.AuthMethodSet");

    /// <summary>Deletes an auth method.</summary>
    public static readonly RpcMethod<AclAuthMethodDeleteRequest, bool> AclAuthMethodDelete = Declare<
        AclAuthMethodDeleteRequest,
        bool
    >("ACL.AuthMethodDelete", WireCodecs.Flag);

    /// <summary>All auth methods, without their configuration.</summary>
    public static readonly RpcMethod<AclListRequest, AclAuthMethodListReply> AclAuthMethodList = Record<
        AclListRequest,
        AclAuthMethodListReply
    >("ACL.AuthMethodList");

    /// <summary>Exchanges a credential for a token.</summary>
    public static readonly RpcMethod<AclLoginRequest, AclToken> AclLogin = Record<AclLoginRequest, AclToken>(
        "ACL.Login"
    );

    /// <summary>Begins a login by OIDC. Consul's free edition has neither this method nor the next two.</summary>
    public static readonly RpcMethod<OidcAuthUrlRequest, OidcAuthUrlReply> AclOidcAuthUrl = Record<
        OidcAuthUrlRequest,
        OidcAuthUrlReply
    >("ACL.OIDCAuthURL");

    /// <summary>Finishes a login by OIDC.</summary>
    public static readonly RpcMethod<OidcCallbackRequest, AclToken> AclOidcCallback = Record<
        OidcCallbackRequest,
        AclToken
    >("ACL.OIDCCallback");

    /// <summary>The auth methods that a login page offers.</summary>
    public static readonly RpcMethod<AclListRequest, OidcAuthMethodListReply> InternalOidcAuthMethods = Record<
        AclListRequest,
        OidcAuthMethodListReply
    >("Internal.OIDCAuthMethods");

    /// <summary>Deletes the caller's token.</summary>
    public static readonly RpcMethod<AclLogoutRequest, bool> AclLogout = Declare<AclLogoutRequest, bool>(
        "ACL.Logout",
        WireCodecs.Flag
    );

    /// <summary>Which of some accesses the caller's token allows.</summary>
    public static readonly RpcMethod<AclAuthorizeRequest, IReadOnlyList<AclAuthorization>?> AclAuthorize = Declare<
        AclAuthorizeRequest,
        IReadOnlyList<AclAuthorization>?
    >("ACL.Authorize", WireCodecs.List(WireCodecs.Record<AclAuthorization>()));

    /// <summary>How far the leader has copied from the primary datacenter.</summary>
    public static readonly RpcMethod<DCSpecificRequest, AclReplicationStatus> AclReplicationStatus = Record<
        DCSpecificRequest,
        AclReplicationStatus
    >("ACL.ReplicationStatus");

    /// <summary>What has an address. Praetor's own: at Consul's servers an agent has to look through the whole catalog.</summary>
    public static readonly RpcMethod<AddressOwnerRequest, AddressOwner> PraetorAddressOwner = Record<
        AddressOwnerRequest,
        AddressOwner
    >("Praetor.AddressOwner");

    /// <summary>The hashes of the states of all servers at one index. Praetor's own.</summary>
    public static readonly RpcMethod<DCSpecificRequest, StateComparison> PraetorCompareStates = Record<
        DCSpecificRequest,
        StateComparison
    >("Praetor.CompareStates");

    /// <summary>The checksum of a range of the server's Raft log. Praetor's own.</summary>
    public static readonly RpcMethod<LogChecksumRequest, LogChecksumReply> PraetorLogChecksum = Record<
        LogChecksumRequest,
        LogChecksumReply
    >("Praetor.LogChecksum");

    /// <summary>The hash of the server's state at a checkpoint. Praetor's own.</summary>
    public static readonly RpcMethod<StateHashRequest, string> PraetorStateHash = Declare<StateHashRequest, string>(
        "Praetor.StateHash",
        WireCodecs.Text
    );

    /// <summary>The IDs of the Raft group that one server remembers. Needs no token, as <see cref="StatusPeers"/>.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IReadOnlyList<string>?> PraetorRaftServerIds = Declare<
        DCSpecificRequest,
        IReadOnlyList<string>?
    >("Praetor.RaftServerIDs", WireCodecs.List(WireCodecs.Text));

    /// <summary>
    /// The index that a follower must have applied to answer a consistent read; fails at once on a server that does not lead. Praetor's own.
    /// Needs no token, as <see cref="StatusRaftStats"/>.
    /// </summary>
    public static readonly RpcMethod<DCSpecificRequest, ulong> PraetorReadIndex = Declare<DCSpecificRequest, ulong>(
        "Praetor.ReadIndex",
        WireCodecs.Number
    );

    /// <summary>All methods, each at its ordinal.</summary>
    public static IReadOnlyList<RpcMethod> All => Declared;

    /// <summary>The method of that name; null if there is none.</summary>
    public static RpcMethod? Find(string name) => ByName.GetValueOrDefault(name);

    private static readonly SortedList<string, RpcMethod> ByName = new(
        Declared.ToDictionary(method => method.Name, StringComparer.Ordinal),
        StringComparer.Ordinal
    );

    private static RpcMethod<TRequest, TReply> Record<TRequest, TReply>(string name)
        where TRequest : IWireRecord<TRequest>
        where TReply : IWireRecord<TReply> => Declare<TRequest, TReply>(name, WireCodecs.Record<TReply>());

    private static RpcMethod<TRequest, TReply> Declare<TRequest, TReply>(string name, WireCodec<TReply> reply)
        where TRequest : IWireRecord<TRequest>
    {
        var method = new RpcMethod<TRequest, TReply>(name, Declared.Count, WireCodecs.Record<TRequest>(), reply);
        Declared.Add(method);
        return method;
    }
}
