using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Model.Catalog;
using Praetor.Model.Services;

namespace Praetor.Configuration.Definitions;

/// <summary>Converts the checks of configuration files: on their own, or within a service.</summary>
internal static class CheckConversion
{
    /// <summary>A check on its own.</summary>
    public static CheckDefinition ToDefinition(RawConfig raw)
    {
        var type = ToType(raw);
        return new CheckDefinition
        {
            ID = type.CheckID,
            ServiceID = raw.Get(CheckDefinitionKeys.ServiceId),
            Token = raw.Get(CheckDefinitionKeys.Token),
            Type = type,
        };
    }

    /// <summary>A check within a service.</summary>
    public static CheckType ToType(RawConfig raw)
    {
        var critical = raw.Get(CheckDefinitionKeys.FailuresBeforeCritical);
        return new CheckType
        {
            CheckID = raw.Get(CheckDefinitionKeys.Id),
            Name = raw.Get(CheckDefinitionKeys.Name),
            Notes = raw.Get(CheckDefinitionKeys.Notes),
            Status = ReadStatus(raw),
            ScriptArgs = raw.Has(CheckDefinitionKeys.Args) ? raw.Get(CheckDefinitionKeys.Args) : null,
            Http = raw.Get(CheckDefinitionKeys.Http),
            H2Ping = raw.Get(CheckDefinitionKeys.H2Ping),
            H2PingUseTls = raw.Has(CheckDefinitionKeys.H2PingUseTls) ? raw.Get(CheckDefinitionKeys.H2PingUseTls) : null,
            Header = Header(raw),
            Method = raw.Get(CheckDefinitionKeys.Method),
            Body = raw.Get(CheckDefinitionKeys.Body),
            DisableRedirects = raw.Get(CheckDefinitionKeys.DisableRedirects),
            Tcp = raw.Get(CheckDefinitionKeys.Tcp),
            TcpUseTls = raw.Get(CheckDefinitionKeys.TcpUseTls),
            Udp = raw.Get(CheckDefinitionKeys.Udp),
            Interval = raw.Get(CheckDefinitionKeys.Interval),
            AliasNode = raw.Get(CheckDefinitionKeys.AliasNode),
            AliasService = raw.Get(CheckDefinitionKeys.AliasService),
            DockerContainerID = raw.Get(CheckDefinitionKeys.DockerContainerId),
            Shell = raw.Get(CheckDefinitionKeys.Shell),
            Grpc = raw.Get(CheckDefinitionKeys.Grpc),
            GrpcUseTls = raw.Get(CheckDefinitionKeys.GrpcUseTls),
            OSService = raw.Get(CheckDefinitionKeys.OSService),
            TlsServerName = raw.Get(CheckDefinitionKeys.TlsServerName),
            TlsSkipVerify = raw.Get(CheckDefinitionKeys.TlsSkipVerify),
            Timeout = raw.Get(CheckDefinitionKeys.Timeout),
            Ttl = raw.Get(CheckDefinitionKeys.Ttl),
            SuccessBeforePassing = raw.Get(CheckDefinitionKeys.SuccessBeforePassing),
            FailuresBeforeWarning = raw.Has(CheckDefinitionKeys.FailuresBeforeWarning)
                ? raw.Get(CheckDefinitionKeys.FailuresBeforeWarning)
                : critical,
            FailuresBeforeCritical = critical,
            DeregisterCriticalServiceAfter = raw.Get(CheckDefinitionKeys.DeregisterAfter),
            OutputMaxSize = raw.Get(CheckDefinitionKeys.OutputMaxSize),
        };
    }

    /// <summary>Returns the initial status in lower case, or an empty string if it is missing or unknown.</summary>
    public static string ReadStatus(RawConfig raw) =>
        raw.Get(CheckDefinitionKeys.Status).ToLowerInvariant() is var status && HealthStatus.IsValid(status)
            ? status
            : "";

    private static SortedList<string, IReadOnlyList<string>?>? Header(RawConfig raw)
    {
        if (!raw.Has(CheckDefinitionKeys.Header))
        {
            return null;
        }

        var header = new SortedList<string, IReadOnlyList<string>?>(StringComparer.Ordinal);
        foreach (var (name, values) in raw.Get(CheckDefinitionKeys.Header))
        {
            header.Add(name, values);
        }

        return header;
    }
}
