using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging;

namespace Praetor.Packages.Tests;

internal static class Applications
{
    public static WebApplicationBuilder Builder(AgentProcess agent)
    {
        var builder = WebApplication.CreateSlimBuilder([
            "--urls=http://127.0.0.1:0",
            "--hostBuilder:reloadConfigOnChange=false",
            $"--Praetor:Address={agent.Address}",
            $"--Praetor:Token={AgentProcess.RootToken}",
        ]);
        builder.Logging.ClearProviders();
        return builder;
    }
}
