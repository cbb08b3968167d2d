using System.Reflection;
using Praetor.Http.Exchanges;
using Praetor.Http.Peerings;
using Praetor.Http.Readers;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Tests.Reference;
using Xunit;
using static Praetor.Http.Tests.Reference.HttpReferenceTests;

namespace Praetor.Http.Tests.Routing;

/// <summary>Compares the routes' declarations with their handlers, and with the tables that name routes.</summary>
public sealed class RouteDeclarationTests
{
    // Every route takes the first two. The others are Consul's second spellings of "dc" and "separator".
    private static readonly string[] Implied = ["token", "pretty", "datacenter", "seperator"];

    [Fact]
    public void Route_declares_every_parameter_that_its_handler_reads() =>
        AssertNone(
            from route in ApiRoutes.All
            let read = ParameterSearch.Run(route.Handler, IsIncidentalOrReadOption)
            from name in read.Except(route.ListParameters()).Except(Implied)
            select $"{route.Call} reads ?{name}, but does not declare it."
        );

    [Fact]
    public void Handler_reads_every_parameter_that_its_route_declares() =>
        AssertNone(
            from route in ApiRoutes.All
            from name in route.ListParameters().Except(ParameterSearch.Run(route.Handler, IsIncidental))
            select $"{route.Call} declares ?{name}, but does not read it."
        );

    [Fact]
    public void Search_follows_wrappers_async_methods_and_other_classes()
    {
        var route = ApiRoutes.Find("/v1/acl/token/x");

        Assert.NotNull(route);
        Assert.Equal(["dc", "expanded"], ParameterSearch.Run(route.Handler, IsIncidentalOrReadOption).Except(Implied));
    }

    [Fact]
    public void Scopes_of_single_methods_name_methods_of_their_route() =>
        AssertNone(
            from route in ApiRoutes.All
            from method in route.ScopeByMethod?.Keys.Except(route.Methods) ?? []
            select $"{route.Call} has a scope for {method}."
        );

    /// <summary>An end-to-end test checks the other direction: every method of every route has a row.</summary>
    [Fact]
    public void Rows_of_the_permission_table_send_only_declared_parameters() =>
        AssertNone(
            from line in ReadLines("tests/end-to-end/Praetor.EndToEnd/Enforcement/permissions.txt")
            let call = line.Split('|')[0].Trim()
            where IsRequest(call)
            from problem in FindProblems(call)
            select problem
        );

    [Fact]
    public void Endpoints_of_Consul_in_the_surface_table_have_routes() =>
        AssertNone(
            from line in ReadLines("tests/support/surface/core.tsv")
            let cells = line.Split('\t')
            where cells[0] == "http" && IsRequest(cells[1])
            from problem in FindProblems(cells[1])
            select problem
        );

    /// <summary>
    /// <see cref="ReadOptions"/> parses the same parameters for every read, and the RPC method decides which of them
    /// have an effect. A route therefore may declare these parameters, but does not have to.
    /// </summary>
    private static bool IsIncidentalOrReadOption(MethodBase method) =>
        IsIncidental(method)
        || (method.DeclaringType == typeof(ReadOptions) && method.Name != nameof(ReadOptions.GetDatacenter));

    /// <summary>Whether the method reads parameters only to classify, guard, record or reject a request.</summary>
    private static bool IsIncidental(MethodBase method)
    {
        // A lambda is in a nested class if it captures variables. Its name starts with the name of its method.
        var type = method.DeclaringType?.DeclaringType ?? method.DeclaringType;
        return type == typeof(Route)
            || type == typeof(LargeBodies)
            || (type == typeof(ReaderEndpoints) && method.Name.StartsWith("<Recording>", StringComparison.Ordinal))
            || (type == typeof(PeeringEndpoints) && method.Name.StartsWith("<OnlyLocal>", StringComparison.Ordinal));
    }

    private static IEnumerable<string> ReadLines(string path) => File.ReadLines(RepositoryFiles.GetPath(path));

    private static bool IsRequest(string text) =>
        text.Split(' ') is [not "#", var target] && target.StartsWith("/v1/", StringComparison.Ordinal);

    private static IEnumerable<string> FindProblems(string request)
    {
        var words = request.Split(' ', '?', '&');
        if (ApiRoutes.Find(words[1]) is not { } route || !route.Takes(words[0]))
        {
            return [$"{request} has no route."];
        }

        return from name in words[2..].Select(static it => it.Split('=')[0]).Except(route.ListParameters())
            select $"{request} has the undeclared parameter {name}.";
    }
}
