using Praetor.Acl.Jwt;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;

namespace Praetor.Server.Acl.Login;

/// <summary>Reads the untyped <c>Config</c> of an auth method as the record of its type.</summary>
internal static class MethodConfig
{
    /// <exception cref="AuthMethodException">A key is unknown, or a value has the wrong type.</exception>
    public static T Parse<T>(AclAuthMethod method, bool isNew)
        where T : IWireRecord<T>, IShapedRecord
    {
        var given = method.Config ?? WireMap<object?>.Empty;
        var config = WeakDecoder.Read<T>(UntypedValue.ToObject(given), out var errors);
        // Reject keys with underscores although the decoder accepts them. A Consul server in the same cluster could not
        // use such an auth method.
        var unknown = given
            .Keys.Where(static key => key.Contains('_', StringComparison.Ordinal) || T.Shape.Find(key) is null)
            .ToList();
        if (unknown.Count > 0)
        {
            errors.Add($"'' has invalid keys: {string.Join(", ", unknown.Order(StringComparer.Ordinal))}");
        }

        if (isNew && errors.SpellingConflict is { } conflict)
        {
            errors.Add(conflict);
        }

        return errors.WrongValuesText is { Length: > 0 } text
            ? throw new AuthMethodException($"error decoding config: {text}")
            : config;
    }
}
