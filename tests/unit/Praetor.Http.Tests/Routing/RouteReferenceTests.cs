using System.Runtime.CompilerServices;
using System.Text;
using Praetor.Http.Routing;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.Routing;

/// <summary>
/// Keeps docs/reference/http.md, which is also where the end-to-end tests learn what to send bad input to: they drive an
/// executable and see none of its code.
/// </summary>
public sealed class RouteReferenceTests
{
    [Fact]
    public async Task Reference_lists_every_route()
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => RpcError.NoLeader);
        var page = Page(agent.Routes);
        var path = Path.GetFullPath(Path.Combine(Folder(), "../../../../docs/reference/http.md"));
        if (Environment.GetEnvironmentVariable("PRAETOR_WRITE_DOCS") == "1")
        {
            await File.WriteAllTextAsync(path, page);
        }

        Assert.True(
            string.Equals(page, await File.ReadAllTextAsync(path), StringComparison.Ordinal),
            $"{path} is stale: run with PRAETOR_WRITE_DOCS=1"
        );
    }

    private static string Page(IEnumerable<Route> routes)
    {
        var page = new StringBuilder(
            """
            # HTTP routes

            Generated from the routes in src/Praetor.Http; do not edit. To regenerate it:
            `PRAETOR_WRITE_DOCS=1 dotnet run --project tests/unit/Praetor.Http.Tests`.

            A path that ends in a slash matches all paths below it. Where no methods are listed, they depend on the rest of the path.

            | Path | Methods |
            | --- | --- |

            """.ReplaceLineEndings("\n")
        );
        foreach (var route in routes.OrderBy(static route => route.Pattern, StringComparer.Ordinal))
        {
            page.Append("| `").Append(route.Pattern).Append("` | ").AppendJoin(' ', route.Methods).Append(" |\n");
        }

        return page.ToString();
    }

    private static string Folder([CallerFilePath] string here = "") => Path.GetDirectoryName(here)!;
}
