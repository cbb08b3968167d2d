using Praetor.Foundation.Text;
using Praetor.Model.Catalog;

namespace Praetor.Server.Catalog;

/// <summary>Derives the <c>Type</c> of a check from its definition, for checks that no agent has registered.</summary>
internal static class CheckTypeNames
{
    /// <summary>Returns the type's name, or an empty string if the definition is incomplete.</summary>
    public static string Detect(HealthCheckDefinition definition) =>
        definition switch
        {
            { AliasNode.Length: > 0 } or { AliasService.Length: > 0 } => "alias",
            _ when definition.Ttl > GoDuration.Zero => "ttl",
            _ when definition.Interval <= GoDuration.Zero => "",
            { Http.Length: > 0 } => "http",
            { Tcp.Length: > 0 } => "tcp",
            { Udp.Length: > 0 } => "udp",
            { Grpc.Length: > 0 } => "grpc",
            { DockerContainerID.Length: > 0, ScriptArgs.Count: > 0 } => "docker",
            { ScriptArgs.Count: > 0 } => "script",
            { H2Ping.Length: > 0 } => "h2ping",
            { OSService.Length: > 0 } => "os_service",
            _ => "",
        };
}
