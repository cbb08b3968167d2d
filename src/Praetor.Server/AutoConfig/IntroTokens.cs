using Praetor.Acl.Jwt;
using Praetor.Foundation.Interpolation;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Login;
using Praetor.Server.Acl.Login.Jwt;

namespace Praetor.Server.AutoConfig;

/// <summary>
/// Validates that the JWT of an <c>auto_config</c> request entitles the sender to the requested node name. Thread-safe.
/// </summary>
internal sealed class IntroTokens
{
    // The longest name in DNS.
    private const int NameLengthMax = 253;

    // The same limit as for a login. The size limit of RPC connections of type 7 does not cover a request that is
    // forwarded or sent with a certificate.
    private const int TokenLengthMax = 128 * 1024;

    private const string Setting = "auto_config.authorization.static";

    private readonly JwtValidator _validator;
    private readonly IReadOnlyList<string> _assertions;

    private IntroTokens(JwtValidator validator, IReadOnlyList<string> assertions) =>
        (_validator, _assertions) = (validator, assertions);

    /// <summary>Checks the settings, without the network.</summary>
    public static RpcResult<IntroTokens> Create(AutoConfigSettings settings, LoginSeams seams)
    {
        try
        {
            var validator = new JwtValidator(settings.Jwt, seams);
            foreach (var assertion in settings.Assertions)
            {
                Holds(assertion, new AutoConfigRequest { Node = "example" }, validator.EmptyIdentity, out var fault);
                if (fault is not null)
                {
                    return RpcError.Invalid(
                        $"{Setting}.claim_assertion {GoQuote.Quote(assertion)} is invalid: {fault}"
                    );
                }
            }

            return new IntroTokens(validator, settings.Assertions);
        }
        catch (AuthMethodException invalid)
        {
            return RpcError.Invalid($"{Setting} has invalid configuration: {invalid.Message}");
        }
    }

    /// <summary>Returns the reason for denying the request, or null if it is allowed.</summary>
    public async ValueTask<RpcError?> AuthorizeAsync(AutoConfigRequest request, CancellationToken cancellationToken)
    {
        try
        {
            AuthMethodException.ThrowIf(request.JWT.Length > TokenLengthMax, "the JWT is longer than 128 KiB");
            var identity = await _validator.ValidateAsync(request.JWT, cancellationToken);
            var fault =
                Validate("node", request.Node, isOptional: false)
                ?? Validate("segment", request.Segment, isOptional: true)
                ?? Validate("partition", request.Partition, isOptional: true);
            if (fault is not null)
            {
                return fault;
            }

            return _assertions.All(it => Holds(it, request, identity, out _)) ? null : Denial("claim assertion");
        }
        catch (AuthMethodException failure)
        {
            return Denial($"authorization: {failure.Message}");
        }
    }

    /// <summary>
    /// Validates a name that becomes part of an assertion and of a token's rules. The allowed characters cannot end a
    /// string or a word in either language, which prevents injection. ASCII also makes case folding unambiguous.
    /// </summary>
    private static RpcError? Validate(string field, string name, bool isOptional) =>
        (isOptional || name.Length > 0)
        && name.Length <= NameLengthMax
        && name.All(static it => char.IsAsciiLetterOrDigit(it) || it is '-' or '_' or '.')
            ? null
            : RpcError.Invalid($"Invalid request field. {field} = `{name[..Math.Min(name.Length, NameLengthMax)]}`");

    private static RpcError Denial(string what) => RpcError.Denied($"Failed JWT {what}");

    private static bool Holds(string assertion, AutoConfigRequest request, LoginIdentity identity, out string? fault)
    {
        var names = WireMap.FromArrays(
            ["node", "partition", "segment"],
            [NameCase.Lower(request.Node), NameCase.Lower(request.Partition), NameCase.Lower(request.Segment)]
        );
        var scope = new InterpolationScope(names, WireMap<Func<long, string>>.Empty);
        if (InterpolatedText.TryRender(assertion, scope, out var expression, out var error))
        {
            return identity.Matches(expression, out fault);
        }

        fault = error.Text;
        return false;
    }
}
