using Microsoft.AspNetCore.Http;
using Praetor.Agent.Registration;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Serving;
using Praetor.Model.Json;
using Praetor.Model.Rpc;

namespace Praetor.Http.Agent;

/// <summary>Decodes the bodies and parameters of the agent endpoints, and sends their error responses.</summary>
internal static class AgentRequests
{
    /// <summary>Decodes the body. If it is invalid, responds with an error and returns null.</summary>
    public static ValueTask<T?> DecodeBodyAsync<T>(ApiExchange exchange, ApiSettings settings)
        where T : class, IJsonRecord<T> => DecodeBodyAsync<T>(exchange, settings.BodySizeMax);

    /// <summary>Decodes the body of an endpoint that has its own size limit.</summary>
    public static async ValueTask<T?> DecodeBodyAsync<T>(ApiExchange exchange, long lengthMax)
        where T : class, IJsonRecord<T>
    {
        var body = await exchange.ReadBodyAsync(lengthMax);
        if (body.Bytes is null)
        {
            await exchange.RespondTooLargeAsync(body, lengthMax);
            return null;
        }

        try
        {
            return GoJson.Decode<T>(body.Bytes);
        }
        catch (JsonFormatException bad)
        {
            await exchange.RespondBadRequestAsync($"Request decode failed: {bad.Message}");
            return null;
        }
    }

    /// <summary>Responds with the error, or with 200 if there is none.</summary>
    public static ValueTask RespondAsync(ApiExchange exchange, RegistrationFault? fault)
    {
        if (fault is null)
        {
            return exchange.RespondAsync(StatusCodes.Status200OK);
        }

        if (fault.Kind == RegistrationFaultKind.Denied)
        {
            return exchange.RespondWithErrorAsync(new RpcError(RpcErrorCode.PermissionDenied, fault.Text));
        }

        return exchange.RespondWithTextAsync(ToStatusCode(fault.Kind), fault.Text);
    }

    /// <summary>The value of <c>?enable=</c>; null with an error text if it is missing or not valid.</summary>
    public static bool? Enable(QueryParameters query, out string rejection)
    {
        rejection = "";
        if (!query.Has("enable"))
        {
            rejection = "Missing value for enable";
            return null;
        }

        var value = query.Get("enable");
        if (GoNumber.ParseBool(value, out var isEnabled) == GoNumberFault.None)
        {
            return isEnabled;
        }

        rejection = $"Invalid value for enable: {GoQuote.Quote(value)}";
        return null;
    }

    /// <summary>Parses the request's filter. If it is invalid, responds with an error and returns null.</summary>
    public static async ValueTask<RecordFilter<T>?> ReadFilterAsync<T>(ApiExchange exchange)
        where T : IFilterRecord<T>
    {
        if (!RecordFilter.TryRead<T>(exchange.Query.Get("filter"), exchange.Aborted, out var filter, out var error))
        {
            await exchange.RespondWithErrorAsync(RpcError.Invalid(error.Message));
            return null;
        }

        return filter;
    }

    /// <summary>
    /// Returns the matching records. If the filter is too expensive, responds with an error and returns null.
    /// </summary>
    public static async ValueTask<IReadOnlyList<T>?> FilterAsync<T>(
        ApiExchange exchange,
        RecordFilter<T> filter,
        IReadOnlyList<T> records
    )
    {
        var matching = await filter.ApplyAsync(records);
        if (matching is null)
        {
            await exchange.RespondWithErrorAsync(RpcError.Invalid(RecordFilter.TooMuchWork));
        }

        return matching;
    }

    private static int ToStatusCode(RegistrationFaultKind kind) =>
        kind switch
        {
            RegistrationFaultKind.Invalid => StatusCodes.Status400BadRequest,

            RegistrationFaultKind.NotFound => StatusCodes.Status404NotFound,
            _ => StatusCodes.Status500InternalServerError,
        };
}
