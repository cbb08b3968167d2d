using Praetor.Foundation.Wire;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Recovery;
using Praetor.Model.Rpc;

namespace Praetor.Model.Settings;

/// <summary>The methods for the settings that the cluster stores. Consul's servers do not have them.</summary>
public static class SettingsMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Gives an agent the secret of <see cref="DnsAccess"/>. It is a blocking query.</summary>
    public static readonly RpcMethod<NodeSpecificRequest, DnsTokenReply> GetDnsToken = Family.Add<
        NodeSpecificRequest,
        DnsTokenReply
    >("Praetor.GetDnsToken", MethodTraits.Read);

    public static readonly RpcMethod<DCSpecificRequest, BackupSettingsReply> GetBackupPlan = Family.Add<
        DCSpecificRequest,
        BackupSettingsReply
    >("Praetor.GetBackupPlan", MethodTraits.Read);

    public static readonly RpcMethod<BackupPlanRequest, EmptyReply> SetBackupPlan = Family.Add<
        BackupPlanRequest,
        EmptyReply
    >("Praetor.SetBackupPlan", MethodTraits.Write);

    public static readonly RpcMethod<BackupPauseRequest, EmptyReply> SetBackupsPaused = Family.Add<
        BackupPauseRequest,
        EmptyReply
    >("Praetor.SetBackupsPaused", MethodTraits.Write);

    public static readonly RpcMethod<RecoveryKeyRequest, PublicRecoveryKey> SetRecoveryKey = Family.Add<
        RecoveryKeyRequest,
        PublicRecoveryKey
    >("Praetor.SetRecoveryKey", MethodTraits.Write);

    /// <summary>Stores the recovery key for the CA that will replace the servers' CA.</summary>
    public static readonly RpcMethod<KnownKeyRequest, EmptyReply> SetNextRecoveryKey = Family.Add<
        KnownKeyRequest,
        EmptyReply
    >("Praetor.SetNextRecoveryKey", MethodTraits.Write);

    /// <summary>Turns the encryption on if the request has the cluster's recovery key, and off if it has no key.</summary>
    public static readonly RpcMethod<KnownKeyRequest, EmptyReply> SetBackupEncryption = Family.Add<
        KnownKeyRequest,
        EmptyReply
    >("Praetor.SetBackupEncryption", MethodTraits.Write);

    public static readonly RpcMethod<DCSpecificRequest, ExternalChecksReply> GetExternalChecks = Family.Add<
        DCSpecificRequest,
        ExternalChecksReply
    >("Praetor.GetExternalChecks", MethodTraits.Read);

    public static readonly RpcMethod<ExternalChecksRequest, EmptyReply> SetExternalChecks = Family.Add<
        ExternalChecksRequest,
        EmptyReply
    >("Praetor.SetExternalChecks", MethodTraits.Write);
}

[WireRecord]
public sealed partial record DnsTokenReply : QueryMeta
{
    /// <summary>Empty if the cluster has no DNS token, or if <see cref="Fault"/> is set.</summary>
    public string Secret { get; init; } = "";

    /// <summary>Why the servers withhold the token; empty if they do not.</summary>
    public string Fault { get; init; } = "";
}

[WireRecord]
public sealed partial record BackupSettingsReply : QueryMeta
{
    public BackupSettings Settings { get; init; } = BackupSettings.Empty;
}

[WireRecord]
public sealed partial record BackupPlanRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public StoredBackupPlan Plan { get; init; } = StoredBackupPlan.Empty;

    /// <summary>Whether the operator accepts unencrypted backups at the plan's location.</summary>
    [WireField(OmitEmpty = true)]
    public bool AllowsUnencrypted { get; init; }
}

[WireRecord]
public sealed partial record BackupPauseRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public bool Paused { get; init; }
}

[WireRecord]
public sealed partial record RecoveryKeyRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public string PublicKey { get; init; } = "";
}

/// <summary>A request with the public part of a recovery key that the operator has.</summary>
[WireRecord]
public sealed partial record KnownKeyRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public PublicRecoveryKey? Key { get; init; }
}
