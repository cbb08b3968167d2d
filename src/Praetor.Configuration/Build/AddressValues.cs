using Praetor.Foundation.Network;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Configuration.Build;

/// <summary>
/// Wraps interface addresses as template values. An address prints as its IP address, and a list is separated by
/// spaces.
/// </summary>
internal static class AddressValues
{
    private static readonly GoType OneType = new("sockaddr.IfAddr", GoKind.Struct)
    {
        Methods = new FunctionSet()
            .Add(Method("String", [], static (one, _) => one.Address.ToString()))
            .Add(Method("Name", [], static (one, _) => one.Interface))
            .Add(Method("Index", [], static (one, _) => (nint)one.Index))
            .Add(Method("SockAddr", [], static (one, _) => AddressFilters.Attribute(one, "string")))
            .Add(Method("Attr", [GoType.String], static (one, all) => AddressFilters.Attribute(one, $"{all[1]}"))),
    };

    private static readonly GoType ListType = GoType
        .CreateList(OneType)
        .Named(
            "sockaddr.IfAddrs",
            new FunctionSet().Add(new TemplateFunction("String", [], static (_, all) => Joined(Read(all[0]))))
        );

    public static GoList From(IEnumerable<InterfaceAddress> addresses) =>
        new(ListType, [.. addresses.Select(static one => new GoNamed(OneType, one))]);

    /// <summary>Unwraps a list of addresses or a single address.</summary>
    /// <exception cref="TemplateException">The value is neither.</exception>
    public static IReadOnlyList<InterfaceAddress> Read(object? value) =>
        value switch
        {
            GoNamed { Value: InterfaceAddress one } => [one],
            GoList list when list.Type == ListType => [.. list.Items.SelectMany(Read)],
            _ => throw new TemplateException(
                "the last argument must be an interface address or a list of interface addresses"
            ),
        };

    public static string Joined(IEnumerable<InterfaceAddress> addresses) =>
        string.Join(' ', addresses.Select(static one => one.Address));

    private static TemplateFunction Method(
        string name,
        GoType[] parameters,
        Func<InterfaceAddress, object?[], object?> body
    ) => new(name, parameters, (_, all) => body(Read(all[0])[0], all));
}
