create user green password 'two' admin;
