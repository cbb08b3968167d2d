using System.Text;
using Envoy.Extensions.Filters.Http.JwtAuthn.V3;
using Praetor.Acl.Jwt;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Authorization;

/// <summary>
/// Verifies the JWT of one provider in requests, and gives its claims to the intentions. Thread-safe.
/// </summary>
internal sealed class JwtVerifier
{
    private readonly JwtProvider _provider;
    private readonly TableContext _context;
    private readonly List<VerificationKey>? _localKeys;
    private readonly Published<List<VerificationKey>>? _remoteKeys;
    private readonly IReadOnlyList<JwtHeader> _headers;
    private readonly IReadOnlyList<string> _parameters;

    /// <exception cref="RejectedResourceException">The provider has no usable source of keys.</exception>
    public JwtVerifier(JwtProvider provider, TableContext context)
    {
        (_provider, _context) = (provider, context);
        var hasPlaces = provider.FromHeaders.Count + provider.FromParams.Count + provider.FromCookies.Count > 0;
        _headers = hasPlaces
            ? provider.FromHeaders
            : [new JwtHeader { Name = "authorization", ValuePrefix = "Bearer " }];
        _parameters = hasPlaces ? provider.FromParams : ["access_token"];
        if (provider.RemoteJwks is { HttpUri: not null } remote)
        {
            _remoteKeys = context.KeySets.GetOrCreate(remote, context);
            return;
        }

        try
        {
            _localKeys = VerificationKey.ParseKeySet(
                ForeignJson.Read(Encoding.UTF8.GetBytes(EnvoyValues.ReadText(provider.LocalJwks)))
            );
        }
        catch (Exception unusable) when (unusable is AuthMethodException or RejectedResourceException)
        {
            // A rejection would close the listener, also for the requests that need no token.
            context.Log.Failed(
                "keys",
                $"a JWT provider verifies no token, because its keys cannot be used: {unusable.Message}"
            );
        }
    }

    /// <summary>
    /// The header that passes the claims to the application; empty for none. A value from the client is always removed.
    /// </summary>
    public string PayloadHeader => _provider.ForwardPayloadHeader;

    /// <summary>
    /// Verifies the request's JWT, and adds its claims to the request. Returns an error, or null on success.
    /// </summary>
    /// <param name="verified">Receives the name of the token's header if that header must not be forwarded.</param>
    public async Task<string?> ValidateAsync(
        RequestAttributes request,
        List<string> verified,
        CancellationToken cancellationToken
    )
    {
        if (Find(request) is not var (text, header))
        {
            return "the request has no JWT";
        }

        try
        {
            var token = SignedToken.Parse(text);
            var claims = ForeignJson.Read(token.Payload);
            if (Validate(claims) is { } fault)
            {
                return fault;
            }

            if (!await IsSignedAsync(token, cancellationToken))
            {
                return "the JWT is not signed by any of the provider's keys";
            }

            (request.Claims ??= [])[_provider.PayloadInMetadata] = claims;
            if (PayloadHeader.Length > 0)
            {
                var payload = System.Buffers.Text.Base64Url.EncodeToString(token.Payload);
                request.Headers[PayloadHeader] = _provider.PadForwardPayloadHeader
                    ? payload.PadRight((payload.Length + 3) / 4 * 4, '=')
                    : payload;
            }

            if (header is not null && !_provider.Forward)
            {
                verified.Add(header);
            }

            return null;
        }
        catch (AuthMethodException failure)
        {
            return failure.Message;
        }
    }

    /// <summary>
    /// Finds the first token in the provider's headers, query parameters and cookies. Also returns the name of its
    /// header, if any.
    /// </summary>
    private (string Text, string? Header)? Find(RequestAttributes request)
    {
        foreach (var place in _headers)
        {
            if (
                request.Header(place.Name) is { } value
                && value.StartsWith(place.ValuePrefix, StringComparison.Ordinal)
            )
            {
                return (value[place.ValuePrefix.Length..], place.Name);
            }
        }

        return
            _parameters
                .Select(request.Parameter)
                .Concat(_provider.FromCookies.Select(request.Cookie))
                .OfType<string>()
                .FirstOrDefault()
                is { } text
            ? (text, null)
            : null;
    }

    private string? Validate(ForeignJson claims)
    {
        var now = (_context.Services.Time.GetUtcNow() - DateTimeOffset.UnixEpoch).TotalSeconds;
        var skew = _provider.ClockSkewSeconds > 0 ? _provider.ClockSkewSeconds : 60;
        return (claims["nbf"].Value, claims["exp"].Value) switch
        {
            _ when _provider.Issuer.Length > 0 && claims["iss"].Text != _provider.Issuer =>
                "the JWT has an unexpected issuer",
            _ when _provider.Audiences.Count > 0
                    && !claims["aud"].Items.Any(it => _provider.Audiences.Contains(it.Text)) =>
                "the JWT is for another audience",
            (not (null or double), _) or (_, not (null or double)) => "the time claims of the JWT are not numbers",
            (double start, _) when now + skew < start => "the JWT is not valid yet",
            (_, double end) when now - skew > end => "the JWT has expired",
            _ => null,
        };
    }

    private async Task<bool> IsSignedAsync(SignedToken token, CancellationToken cancellationToken) =>
        _remoteKeys is null
            ? _localKeys?.Exists(key => key.HasSigned(token)) == true
            : await _remoteKeys.SatisfiesAsync(keys => keys.Exists(key => key.HasSigned(token)), cancellationToken);
}
