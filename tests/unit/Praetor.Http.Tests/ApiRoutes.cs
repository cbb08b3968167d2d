using System.Text;
using Praetor.Http.Routing;

namespace Praetor.Http.Tests;

/// <summary>The declarations of all routes. To send a request, start a <see cref="ScriptedAgent"/> instead.</summary>
internal static class ApiRoutes
{
    public static IReadOnlyList<Route> All { get; } = ScriptedAgent.ListRoutes();

    private static RouteTable Table { get; } = new(All);

    public static Route? Find(string path) => Table.Find(Encoding.UTF8.GetBytes(path), out _);

    public static string[] ListParameters(this Route route) =>
        route.Parameters.Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
