Kind = "service-intentions"
Name = "orders"
Sources = [
  { Name = "storefront", Action = "allow" },
]
