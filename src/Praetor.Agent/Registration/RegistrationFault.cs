namespace Praetor.Agent.Registration;

/// <summary>Why the agent rejected a request, with Consul's error text.</summary>
/// <param name="Kind">Decides the HTTP status.</param>
/// <param name="Text">The error text, which clients see.</param>
public sealed record RegistrationFault(RegistrationFaultKind Kind, string Text)
{
    /// <summary>There is no service with that ID.</summary>
    public static RegistrationFault UnknownService(string id) =>
        new(
            RegistrationFaultKind.NotFound,
            $"Unknown service ID {Foundation.Text.GoQuote.Quote(id)}. Ensure that the service ID is passed, not the service name."
        );

    /// <summary>There is no check with that ID.</summary>
    public static RegistrationFault UnknownCheck(string id) =>
        new(
            RegistrationFaultKind.NotFound,
            $"Unknown check ID {Foundation.Text.GoQuote.Quote(id)}. Ensure that the check ID is passed, not the check name."
        );

    internal static RegistrationFault NoServiceForCheck(string id) =>
        new(RegistrationFaultKind.NotFound, $"ServiceID {Foundation.Text.GoQuote.Quote(id)} does not exist");

    internal static RegistrationFault Invalid(string text) => new(RegistrationFaultKind.Invalid, text);

    internal static RegistrationFault Rejected(string text) => new(RegistrationFaultKind.Rejected, text);
}

/// <summary>The kinds of registration errors, by HTTP status.</summary>
public enum RegistrationFaultKind
{
    /// <summary>The definition is not valid: 400.</summary>
    Invalid,

    /// <summary>The token lacks a permission: 403.</summary>
    Denied,

    /// <summary>The service or check does not exist: 404.</summary>
    NotFound,

    /// <summary>The agent is not allowed to do it, or cannot: 500.</summary>
    Rejected,
}
