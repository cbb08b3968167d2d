using Praetor.Foundation.Text;

namespace Praetor.Acl.Rules;

/// <summary>Which names policies, roles and identities may have.</summary>
public static class ObjectNames
{
    private const int PolicyLengthMax = 128;
    private const int LengthMax = 256;

    /// <summary>
    /// Whether a name is valid for a service or node identity. It must be in lower case, and must not start or end with
    /// a dash or underscore.
    /// </summary>
    public static bool IsIdentity(string name) =>
        IsRole(name)
        && !name.Any(char.IsAsciiLetterUpper)
        && char.IsAsciiLetterOrDigit(name[0])
        && char.IsAsciiLetterOrDigit(name[^1]);

    public static bool IsRole(string name) => name.Length is > 0 and <= LengthMax && name.All(IsPlain);

    public static bool IsPolicy(string name) => ValidatePolicy(name) is null;

    /// <summary>Why a policy cannot have the name; null if it can.</summary>
    public static string? ValidatePolicy(string name)
    {
        if (name.Length is 0 or > PolicyLengthMax)
        {
            return $"Length must be greater than 0 and less than {PolicyLengthMax}";
        }

        if (name[0] == '/' || NameCase.Lower(name).StartsWith("builtin/", StringComparison.Ordinal))
        {
            return "Names cannot be prefixed with '/' or 'builtin/'";
        }

        if (!name.Split('/', 2).All(part => part.All(IsPlain)))
        {
            return "Only alphanumeric characters, a single '/', '-' and '_' are allowed";
        }

        return null;
    }

    private static bool IsPlain(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_';
}
