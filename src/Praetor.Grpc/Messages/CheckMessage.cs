using Praetor.Model.Catalog;

namespace Praetor.Grpc.Messages;

/// <summary>Converts a check between the model and <c>service.proto</c>.</summary>
internal static class CheckMessage
{
    public static Protos.HealthCheck ToMessage(this HealthCheck check) =>
        new()
        {
            Node = check.Node,
            CheckId = check.CheckID,
            Name = check.Name,
            Status = check.Status,
            Notes = check.Notes,
            Output = check.Output,
            ServiceId = check.ServiceID,
            ServiceName = check.ServiceName,
            ServiceTags = { check.ServiceTags ?? [] },
            Definition = check.Definition.ToMessage(),
            RaftIndex = CommonMessages.ToIndexMessage(check),
            Type = check.Type,
            EnterpriseMeta = new(),
            ExposedPort = check.ExposedPort,
            Interval = check.Interval,
            Timeout = check.Timeout,
            PeerName = check.PeerName,
        };

    public static HealthCheck ToRecord(this Protos.HealthCheck message) =>
        new()
        {
            Node = message.Node,
            CheckID = message.CheckId,
            Name = message.Name,
            Status = message.Status,
            Notes = message.Notes,
            Output = message.Output,
            ServiceID = message.ServiceId,
            ServiceName = message.ServiceName,
            ServiceTags = message.ServiceTags.ToTexts(),
            Definition = (message.Definition ?? new()).ToRecord(),
            CreateIndex = message.RaftIndex?.CreateIndex ?? 0,
            ModifyIndex = message.RaftIndex?.ModifyIndex ?? 0,
            Type = message.Type,
            ExposedPort = message.ExposedPort,
            Interval = message.Interval,
            Timeout = message.Timeout,
            PeerName = message.PeerName,
        };

    private static Protos.HealthCheckDefinition ToMessage(this HealthCheckDefinition definition) =>
        new()
        {
            Http = definition.Http,
            TlsSkipVerify = definition.TlsSkipVerify,
            Header =
            {
                definition.Header.Each(static pair => new Protos.HeaderPair
                {
                    Key = pair.Key,
                    Value = new() { Value = { pair.Value ?? [] } },
                }),
            },
            Method = definition.Method,
            Tcp = definition.Tcp,
            Interval = definition.Interval.ToMessage(),
            Timeout = definition.Timeout.ToMessage(),
            DeregisterCriticalServiceAfter = definition.DeregisterCriticalServiceAfter.ToMessage(),
            OutputMaxSize = definition.OutputMaxSize,
            ScriptArgs = { definition.ScriptArgs ?? [] },
            DockerContainerId = definition.DockerContainerID,
            Shell = definition.Shell,
            Grpc = definition.Grpc,
            GrpcUseTls = definition.GrpcUseTls,
            AliasNode = definition.AliasNode,
            AliasService = definition.AliasService,
            Ttl = definition.Ttl.ToMessage(),
            Body = definition.Body,
            TlsServerName = definition.TlsServerName,
            H2Ping = definition.H2Ping,
            H2PingUseTls = definition.H2PingUseTls,
            DisableRedirects = definition.DisableRedirects,
            Udp = definition.Udp,
            OsService = definition.OSService,
            TcpUseTls = definition.TcpUseTls,
            SessionName = definition.SessionName,
        };

    private static HealthCheckDefinition ToRecord(this Protos.HealthCheckDefinition message) =>
        new()
        {
            Http = message.Http,
            TlsSkipVerify = message.TlsSkipVerify,
            Header = message.Header.ToMap(static pair => (pair.Key, pair.Value?.Value.ToTexts())),
            Method = message.Method,
            Tcp = message.Tcp,
            Interval = message.Interval.ToGoDuration(),
            Timeout = message.Timeout.ToGoDuration(),
            DeregisterCriticalServiceAfter = message.DeregisterCriticalServiceAfter.ToGoDuration(),
            OutputMaxSize = message.OutputMaxSize,
            ScriptArgs = message.ScriptArgs.ToTexts(),
            DockerContainerID = message.DockerContainerId,
            Shell = message.Shell,
            Grpc = message.Grpc,
            GrpcUseTls = message.GrpcUseTls,
            AliasNode = message.AliasNode,
            AliasService = message.AliasService,
            Ttl = message.Ttl.ToGoDuration(),
            Body = message.Body,
            TlsServerName = message.TlsServerName,
            H2Ping = message.H2Ping,
            H2PingUseTls = message.H2PingUseTls,
            DisableRedirects = message.DisableRedirects,
            Udp = message.Udp,
            OSService = message.OsService,
            TcpUseTls = message.TcpUseTls,
            SessionName = message.SessionName,
        };
}
