using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Acl.Tokens;
using Praetor.ServerCalls;

namespace Praetor.TestKit.Tokens;

/// <summary>For tests of an agent that has access control off, unless they give other settings.</summary>
public static class OpenTokens
{
    public static TokenResolver Resolver(IServerLink servers, TimeProvider time, AclSettings? settings = null) =>
        new(
            settings ?? new AclSettings(),
            new TokenSeams
            {
                NodeName = "",
                Datacenter = "",
                Servers = servers,
                ServersDatacenter = "",
                AgentTokens = new AgentTokens(),
                Time = time,
                Loggers = NullLoggerFactory.Instance,
            }
        );
}
