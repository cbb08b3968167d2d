using System.Text;
using Praetor.Http.Routing;
using Praetor.Http.Tests.Reference;
using Xunit;

namespace Praetor.Http.Tests.Routing;

/// <summary>
/// Generates the list of all routes, including the internal ones. The end-to-end tests of permissions and of bad input
/// read that list, because they run an executable and cannot see its route table.
/// </summary>
public sealed class RouteReferenceTests
{
    [Fact]
    public void Reference_lists_every_route() =>
        RepositoryFiles.CheckGenerated("tests/support/routes.md", Page(ApiRoutes.All));

    private static string Page(IEnumerable<Route> routes)
    {
        var page = new StringBuilder(
            """
            # HTTP routes

            Generated from the routes in src/Praetor.Http; do not edit. To regenerate it:
            `PRAETOR_WRITE_DOCS=1 dotnet run --project tests/unit/Praetor.Http.Tests`.

            A path that ends in a slash matches all paths below it. Where no methods are listed, they depend on the rest of the path.
            Where several scopes are listed, they are in the order of the methods.

            | Path | Methods | Scope |
            | --- | --- | --- |

            """.ReplaceLineEndings("\n")
        );
        foreach (var route in routes.OrderBy(static route => route.Pattern, StringComparer.Ordinal))
        {
            var scopes = route.Methods.Select(route.GetScope);
            page.Append("| `").Append(route.Pattern).Append("` | ").AppendJoin(' ', route.Methods).Append(" | ");
            page.AppendJoin(' ', route.ScopeByMethod is null ? [route.Scope] : scopes).Append(" |\n");
        }

        return page.ToString();
    }
}
