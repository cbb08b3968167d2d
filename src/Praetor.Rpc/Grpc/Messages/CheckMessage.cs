using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Rpc.Grpc.Messages;

/// <summary>A check, as Consul's <c>HealthCheck</c>.</summary>
internal static class CheckMessage
{
    public static void Write(ProtobufWriter writer, HealthCheck check)
    {
        writer.Text(1, check.Node);
        writer.Text(2, check.CheckID);
        writer.Text(3, check.Name);
        writer.Text(4, check.Status);
        writer.Text(5, check.Notes);
        writer.Text(6, check.Output);
        writer.Text(7, check.ServiceID);
        writer.Text(8, check.ServiceName);
        writer.Texts(9, check.ServiceTags);
        writer.Message(10, check.Definition, WriteDefinition);
        writer.WriteIndexes(11, check);
        writer.Text(12, check.Type);
        // Namespace and partition, which the community edition does not have.
        writer.EmptyMessage(13);
        writer.Number(14, check.ExposedPort);
        writer.Text(15, check.Interval);
        writer.Text(16, check.Timeout);
        writer.Text(17, check.PeerName);
    }

    /// <exception cref="WireFormatException">The message is malformed.</exception>
    public static HealthCheck Read(ProtobufMessage message) =>
        new()
        {
            Node = message.Text(1),
            CheckID = message.Text(2),
            Name = message.Text(3),
            Status = message.Text(4),
            Notes = message.Text(5),
            Output = message.Text(6),
            ServiceID = message.Text(7),
            ServiceName = message.Text(8),
            ServiceTags = message.Texts(9),
            Definition = ReadDefinition(message.Message(10)),
            CreateIndex = message.Message(11).Number(1),
            ModifyIndex = message.Message(11).Number(2),
            Type = message.Text(12),
            ExposedPort = message.SignedNumber(14),
            Interval = message.Text(15),
            Timeout = message.Text(16),
            PeerName = message.Text(17),
        };

    private static void WriteDefinition(ProtobufWriter writer, HealthCheckDefinition definition)
    {
        writer.Text(1, definition.Http);
        writer.Flag(2, definition.TlsSkipVerify);
        writer.Map(
            3,
            definition.Header,
            static (it, values) => it.Message(2, values, static (header, list) => header.Texts(1, list))
        );
        writer.Text(4, definition.Method);
        writer.Text(5, definition.Tcp);
        writer.WriteDuration(6, definition.Interval);
        writer.WriteDuration(7, definition.Timeout);
        writer.WriteDuration(8, definition.DeregisterCriticalServiceAfter);
        writer.Number(9, definition.OutputMaxSize);
        writer.Texts(10, definition.ScriptArgs);
        writer.Text(11, definition.DockerContainerID);
        writer.Text(12, definition.Shell);
        writer.Text(13, definition.Grpc);
        writer.Flag(14, definition.GrpcUseTls);
        writer.Text(15, definition.AliasNode);
        writer.Text(16, definition.AliasService);
        writer.WriteDuration(17, definition.Ttl);
        writer.Text(18, definition.Body);
        writer.Text(19, definition.TlsServerName);
        writer.Text(20, definition.H2Ping);
        writer.Flag(21, definition.H2PingUseTls);
        writer.Flag(22, definition.DisableRedirects);
        writer.Text(23, definition.Udp);
        writer.Text(24, definition.OSService);
        writer.Flag(25, definition.TcpUseTls);
    }

    private static HealthCheckDefinition ReadDefinition(ProtobufMessage message) =>
        new()
        {
            Http = message.Text(1),
            TlsSkipVerify = message.Flag(2),
            Header = message.Map(3, static pair => pair.Message(2).Texts(1)),
            Method = message.Text(4),
            Tcp = message.Text(5),
            Interval = message.ReadDuration(6),
            Timeout = message.ReadDuration(7),
            DeregisterCriticalServiceAfter = message.ReadDuration(8),
            OutputMaxSize = message.Number(9),
            ScriptArgs = message.Texts(10),
            DockerContainerID = message.Text(11),
            Shell = message.Text(12),
            Grpc = message.Text(13),
            GrpcUseTls = message.Flag(14),
            AliasNode = message.Text(15),
            AliasService = message.Text(16),
            Ttl = message.ReadDuration(17),
            Body = message.Text(18),
            TlsServerName = message.Text(19),
            H2Ping = message.Text(20),
            H2PingUseTls = message.Flag(21),
            DisableRedirects = message.Flag(22),
            Udp = message.Text(23),
            OSService = message.Text(24),
            TcpUseTls = message.Flag(25),
        };
}
