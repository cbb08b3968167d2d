using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging;

namespace Praetor.Packages.Tests;

internal static class Applications
{
    public static string[] Arguments(AgentProcess agent) =>
        [
            "--urls=http://127.0.0.1:0",
            "--hostBuilder:reloadConfigOnChange=false",
            $"--Praetor:Address={agent.Address}",
            $"--Praetor:Token={AgentProcess.RootToken}",
        ];

    public static WebApplicationBuilder Builder(AgentProcess agent)
    {
        var builder = WebApplication.CreateSlimBuilder(Arguments(agent));
        builder.Logging.ClearProviders();
        return builder;
    }
}
